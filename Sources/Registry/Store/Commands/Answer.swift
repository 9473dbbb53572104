import Numbering

/// What became of one item of a batch. A single request returns its value or throws instead.
package typealias Answer<Value> = Result<Value, RequestFailure>

extension Result where Failure == RequestFailure {
    /// Keeps the outcome of a request for later.
    package static func of(_ steps: () async throws -> Success) async -> Self {
        do { return .success(try await steps()) } catch { return .failure(RequestFailure(error)) }
    }

    package var value: Success? { try? get() }

    package var failure: RequestFailure? {
        if case .failure(let failure) = self { failure } else { nil }
    }

    package var refusal: Refusal? { failure?.refusal }
}
