import Synchronization

/// Provides access to the database while it is open.
///
/// Each reader holds its own reference, so the database is never closed during a read. Releasing the last reference
/// closes the database.
final class Database: Sendable {
    private let current: Mutex<OpenDatabase?>
    private let purgeCanceled = Atomic(false)

    init(_ database: OpenDatabase) {
        current = Mutex(database)
    }

    /// The open database. Using a store after it has been closed crashes the process, because such use indicates a bug
    /// in the shutdown order.
    var open: OpenDatabase {
        guard let database = current.withLock({ $0 }) else { preconditionFailure("the store is closed") }
        return database
    }

    var isPurgeCanceled: Bool { purgeCanceled.load(ordering: .acquiring) }

    func cancelPurge() {
        purgeCanceled.store(true, ordering: .releasing)
        open.cancelManualCompactions()
    }

    func close() {
        let last = current.withLock { current in
            defer { current = nil }
            return current
        }
        withExtendedLifetime(last) {}
    }
}
