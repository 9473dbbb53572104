import Registry
import RegistryHTTP

/// Runs steps, and throws `problem` in place of one failure whose usual wording doesn't fit.
func rewording<Value>(_ failure: RequestFailure, as problem: Problem, _ steps: () async throws -> Value) async throws
    -> Value
{
    do {
        return try await steps()
    } catch {
        guard (error as? RequestFailure) == failure else { throw error }
        throw problem
    }
}

/// Runs steps whose unknown outcome must not name the request's idempotency key as the one to retry with.
func withoutRequestID<Value>(_ steps: () async throws -> Value) async throws -> Value {
    try await rewording(.unknown, as: .unknownOutcome(nil), steps)
}
