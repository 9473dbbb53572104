import Synchronization

/// The IDs of the route claims that this process is working under. A request and its retry share one.
final class ClaimsInUse: Sendable {
    private let counts: Mutex<[UInt64: Int]> = Mutex([:])

    func contains(_ id: UInt64) -> Bool { counts.withLock { $0[id] != nil } }

    func add(_ change: Int, to id: UInt64) {
        counts.withLock { counts in
            let count: Int = counts[id, default: 0] + change
            counts[id] = count > 0 ? count : nil
        }
    }
}
