import Glibc
package import Paxos
package import Replication

/// Reads the store of a node that is not running, even one that refuses to start, and changes none of its files.
package struct StoppedStore {
    package let identity: StoreIdentity
    package let state: RecoveredState
    /// The file that the node wrote with each acceptance.
    package var witnessFile: String { layout.witnessFile }

    private let layout: StoreLayout
    private let database: OpenDatabase

    package init(at path: String) throws(StoreError) {
        layout = StoreLayout(path: path)
        identity = try OpenedStore.readIdentity(layout)
        // A running node moves rows between files, so a reader could miss some.
        guard !Self.isLocked(layout) else {
            throw StoreError(.inUse, "\(path): the node is running. Stop it first.")
        }
        do {
            // With a limit, RocksDB opens files as they are read, so that a damaged index doesn't hide the records.
            let options = StoreOptions(openFileLimit: 512)
            database = try OpenDatabase(path: layout.database, options: options, creating: false, isReadOnly: true)
            let (settled, last) = (try database.number(MetaKey.settledThrough), try database.lastFeedPosition())
            let witness = (try? TailWitness(path: layout.witnessFile, isReadOnly: true))?.witness ?? .none
            let hasLost = max(settled, last) < witness.feedSequence
            state = try database.recover(settledThrough: settled, last: last, hasLost: hasLost)
        } catch {
            throw Self.unreadable(path, error)
        }
    }

    /// Calls `body` with each register's latest accepted version, chosen or not, in key order.
    package func forEachRegister(_ body: (RegisterKey, Version) throws -> Void) throws {
        let rows = RowIterator(database, .register, from: [0], to: nil, isPassing: true)
        while rows.isValid {
            guard let key = RegisterKey(checking: rows.key), let row = try? RegisterRow(rows.value) else {
                throw Self.unreadable(layout.path, DatabaseError("a record is malformed"))
            }
            try body(key, row.version)
            rows.next()
        }
        do throws(DatabaseError) { try rows.check() } catch { throw Self.unreadable(layout.path, error) }
    }

    /// Calls `body` with a register's versions below `number`, in order, as far as they can be read.
    package func forEachVersion(of key: RegisterKey, below number: UInt64, _ body: (Version) throws -> Void) rethrows {
        guard number > 1 else { return }
        let rows = RowIterator(database, .history, from: HistoryRow.key(key, 1), to: HistoryRow.key(key, number))
        while rows.isValid, let version = try? HistoryRow.decode(rows.value, number: HistoryRow.number(rows.key)) {
            try body(version)
            rows.next()
        }
    }

    private static func isLocked(_ layout: StoreLayout) -> Bool {
        let file = open(layout.database + "/LOCK", O_RDONLY | O_CLOEXEC)
        guard file >= 0 else { return false }
        defer { _ = close(file) }
        var lock = flock(l_type: Int16(F_WRLCK), l_whence: 0, l_start: 0, l_len: 0, l_pid: 0)
        return fcntl(file, F_GETLK, &lock) == 0 && lock.l_type != Int16(F_UNLCK)
    }

    private static func unreadable(_ path: String, _ error: any Error) -> StoreError {
        let cause = (error as? DatabaseError)?.text ?? "\(error)"
        return StoreError(
            .corrupted,
            "\(path): the records can't be read: \(cause). If the files are damaged, use another node's, or a backup."
        )
    }
}
