import Numbering
import Registry

/// Returns why a request fails, or `nil` if it succeeds.
package func failure<Value>(of request: () async throws -> Value) async -> RequestFailure? {
    await Answer.of(request).failure
}

/// Returns the rule that refuses a request, or `nil` if it succeeds or fails for another reason.
package func refusal<Value>(of request: () async throws -> Value) async -> Refusal? {
    await failure(of: request)?.refusal
}
