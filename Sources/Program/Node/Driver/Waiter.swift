import Replication

/// A batch of client requests and the caller waiting for all of them.
final class Waiter: Sendable {
    let count: Int
    private let continuation: CheckedContinuation<[Outcome], Never>
    // Accessed only on the replica's queue.
    private nonisolated(unsafe) var outcomes: [Outcome]
    private nonisolated(unsafe) var missing: Int

    init(count: Int, _ continuation: CheckedContinuation<[Outcome], Never>) {
        self.count = count
        self.continuation = continuation
        outcomes = Array(repeating: .unknown, count: count)
        missing = count
    }

    /// Records the outcome of one request, and returns whether it was the last one outstanding.
    func end(_ index: Int, _ outcome: Outcome) -> Bool {
        outcomes[index] = outcome
        missing -= 1
        if missing == 0 { continuation.resume(returning: outcomes) }
        return missing == 0
    }
}
