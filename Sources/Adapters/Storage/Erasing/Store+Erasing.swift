public import Paxos
public import Replication
import Synchronization

/// Erases data from a store, first from its rows and then from its files. All methods in this extension block on disk
/// I/O.
///
/// The store does not know which data is personal, so the caller decides what to erase. The erasing writes are not
/// synced, because the caller repeats them until `markPurged` has been recorded on disk. See `docs/guides/ERASURE.md`.
extension Store {
    /// The maximum number of history rows that are rewritten in one batch.
    private static let rewriteBatch = 256
    /// About how much a compaction of one key rewrites, over all levels.
    private static let bytesPerPurgedKey: UInt64 = 128 << 20

    /// Replaces the history rows of a register up to a version number, and returns whether any row changed.
    ///
    /// The `rewrite` closure returns `nil` to leave a row unchanged. If any row changes, the register is no longer
    /// marked as purged.
    public func rewriteHistory(of key: RegisterKey, through last: UInt64, _ rewrite: (Version) -> Version?) -> Bool {
        guard last > 0 else { return false }
        return reading { database in
            var isChanged = false
            let end = HistoryRow.key(key, last) + [0]
            let rows = RowIterator(database, .history, from: HistoryRow.key(key, 1), to: end, isPassing: true)
            while rows.isValid {
                let batch = WriteBatch(database)
                for _ in 0..<Self.rewriteBatch where rows.isValid {
                    let version = try HistoryRow.decode(rows.value, number: try HistoryRow.number(rows.key))
                    rows.next()
                    guard let replacement = rewrite(version) else { continue }
                    var value: [UInt8] = []
                    HistoryRow.encode(replacement, into: &value)
                    batch.put(.history, HistoryRow.key(key, version.number), value)
                    listErasedRows(of: version, nowIn: replacement, key, in: batch)
                }
                guard !batch.isEmpty else { continue }
                batch.delete(.meta, MetaKey.purged(key))
                try erasing.withLock { _ in try write(batch, to: database) }
                isChanged = true
            }
            try rows.check()
            return isChanged
        }
    }

    /// Rewrites the files that may hold replaced rows of these registers, and drops the write-ahead log.
    ///
    /// - Returns: `false` if `cancelPurge` or a full disk interrupted the purge.
    public func purgeFiles(of keys: [RegisterKey]) -> Bool {
        reading { database in
            guard try purgeIndex(database) else { return false }
            try flush(database)
            // A range has one kind of record, because one from a block to a session would include every number.
            let isFew: Bool = UInt64(keys.count) * Self.bytesPerPurgedKey < database.fileBytes
            let ranges: [[RegisterKey]] =
                isFew ? keys.map { [$0] } : Array(Dictionary(grouping: keys, by: \.kindByte).values)
            for keys in ranges {
                guard let first = keys.min(), let last = keys.max() else { continue }
                for family in [ColumnFamily.register, .history] {
                    database.compact(family, from: first.bytes, through: last.bytes + [1])
                }
            }
            database.compact(.meta, from: DisplacedRow.keys, through: MetaKey.erasedRows + [0xff])
            return !self.database.isPurgeCanceled
        }
    }

    /// Rewrites all files that may hold a replaced row. Returns `false` if that was interrupted.
    public func purgeAllFiles() -> Bool {
        reading { database in
            guard try purgeIndex(database) else { return false }
            try flush(database)
            for family in [ColumnFamily.register, .history, .meta] {
                database.compact(family, from: [0], through: [0xff])
            }
            try flush(database)
            return !self.database.isPurgeCanceled
        }
    }

    /// Whether the disk has room for the files that a purge writes before it deletes the old ones.
    public var hasRoomToPurge: Bool {
        guard !isDiskNearlyFull, let free = DiskSpace.freeBytes(at: path) else { return false }
        return !CompactionPause.isDue(free: free, stored: database.open.fileBytes, isPaused: true)
    }

    /// Cancels any running purge and disables later purges. Call this method when the node is shutting down.
    public func cancelPurge() {
        index.stop()
        database.cancelPurge()
    }

    /// Returns the number of the latest register version whose erasure request has been carried out in this store's
    /// files, or 0 if there is no such version.
    public func purgedVersion(of key: RegisterKey) -> UInt64 {
        reading { database in
            try database.get(.meta, MetaKey.purged(key)) { row in try row.map { try MetaKey.number($0) } ?? 0 }
        }
    }

    /// Records that the data that these versions asked to erase has been purged from this store's files.
    ///
    /// - Returns: `false` if nothing was recorded, because a checkpoint may still hold the old files.
    public func markPurged(_ versions: [(key: RegisterKey, version: UInt64)]) -> Bool {
        copying.withLock { copying in
            guard copying != .sending else { return false }
            return reading { database in
                let batch = WriteBatch(database)
                for (key, version) in versions { batch.put(.meta, MetaKey.purged(key), [UInt8](ordered: version)) }
                try write(batch, to: database)
                // Flushing also starts a new RocksDB manifest. A new manifest is necessary because the previous
                // manifest still contains the first and last keys of the deleted files.
                try flush(database)
                return true
            }
        }
    }

    func write(_ batch: borrowing WriteBatch, to database: OpenDatabase) throws(DatabaseError) {
        do throws(DatabaseError) {
            try database.write(batch, synced: false)
        } catch {
            layout.markFailed(error.text)
            throw error
        }
    }

    private func flush(_ database: OpenDatabase) throws(DatabaseError) {
        do throws(DatabaseError) {
            try database.flush()
        } catch {
            layout.markFailed(error.text)
            throw error
        }
    }
}
