import Synchronization
import Replication

/// Tracks the two-phase deactivations that this node is working on, so that each has one worker.
final class ClosingRun: Sendable {
    private let keys = Mutex<Set<RegisterKey>>([])

    /// Claims a deactivation. Returns `false` if it already has a worker.
    func begin(_ key: RegisterKey) -> Bool {
        keys.withLock { $0.insert(key).inserted }
    }

    func end(_ key: RegisterKey) {
        _ = keys.withLock { $0.remove(key) }
    }
}
