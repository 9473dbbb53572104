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
                }
                guard !batch.isEmpty else { continue }
                batch.delete(.meta, MetaKey.purged(key))
                try write(batch, to: database)
                isChanged = true
            }
            try rows.check()
            return isChanged
        }
    }

    /// Deletes the index rows under a prefix that belong to a register but not to its current version.
    ///
    /// - Parameters:
    ///   - prefix: The prefix of the index rows to examine.
    ///   - owner: Returns the register that an index row belongs to, or `nil` to keep the row.
    public func removeStaleIndexRows(prefix: [UInt8], owner: ([UInt8]) -> RegisterKey?) {
        catchUpIndex()
        var last: [UInt8]?
        while !database.isPurgeCanceled {
            let rows = indexScan(prefix: prefix, after: last, limit: 4_096)
            for row in rows {
                guard let key = owner(row) else { continue }
                // Block other writes, because a version accepted between the check and the deletion could need the same
                // index row.
                database.excludingWrites {
                    let versions = [register(key)?.accepted.version, chosenVersion(key)?.version].compactMap(\.self)
                    let needed = versions.flatMap { rules.rows(key, $0) + (rules.deferred?.rows(key, $0) ?? []) }
                    if !needed.contains(row) { forgetIndex([row]) }
                }
            }
            guard rows.count == 4_096 else { return }
            last = rows.last
        }
    }

    /// Rewrites the files that may hold replaced rows of these registers, and drops the write-ahead log.
    ///
    /// - Returns: `false` if `cancelPurge` interrupted the purge.
    public func purgeFiles(of keys: [RegisterKey], includingIndex: Bool) -> Bool {
        // A deletion that stayed in the backlog would bring its row's key back into the files.
        catchUpIndex()
        return reading { database in
            try flush(database)
            // Compact a separate key range for each kind of record, because a single range from a block to a session
            // would include every number.
            for keys in Dictionary(grouping: keys, by: \.kindByte).values {
                guard let first = keys.min(), let last = keys.max() else { continue }
                for family in [ColumnFamily.register, .history] {
                    database.compact(family, from: first.bytes, through: last.bytes + [1])
                }
            }
            database.compact(.meta, from: DisplacedRow.keys, through: DisplacedRow.keysEnd)
            // Compact the whole index, because a deleted index row can be in any file, and its tombstone still contains
            // the erased key.
            if includingIndex { database.compact(.index, from: [0], through: [0xff]) }
            return !self.database.isPurgeCanceled
        }
    }

    /// Rewrites all files that may hold a replaced row. Returns `false` if `cancelPurge` interrupted that.
    public func purgeAllFiles() -> Bool {
        catchUpIndex()
        return reading { database in
            try flush(database)
            for family in [ColumnFamily.register, .history, .meta, .index] {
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

    /// The size of the table files, on which a purge's cost depends.
    package var fileBytes: UInt64 { database.open.fileBytes }

    /// Cancels any running purge and disables later purges. Call this method when the node is shutting down.
    public func cancelPurge() { database.cancelPurge() }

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

    /// Examines `limit` current or earlier versions, and returns the keys of those whose content is wanted. A key can
    /// appear several times. The first cursor is empty, and `next` is `nil` at the end.
    public func keys(withContent isWanted: (UnsafeRawBufferPointer) -> Bool, from cursor: [UInt8], limit: Int)
        -> (keys: [RegisterKey], next: [UInt8]?)
    {
        reading { database in
            var (keys, left) = ([RegisterKey](), limit)
            // Scan the current versions first, so that a version that moves into the history during the scan is still
            // found. A cursor is the place of its column family, followed by a row's key.
            for (place, family) in zip(UInt8(0)..., [ColumnFamily.register, .history]) where place >= cursor.first ?? 0
            {
                let first = place == cursor.first ? Array(cursor.dropFirst()) : [0]
                let rows = RowIterator(database, family, from: first, to: nil, isPassing: true)
                while rows.isValid {
                    guard left > 0 else { return (keys, [place] + rows.key) }
                    left -= 1
                    // A history row's key ends with a zero byte and the version number.
                    let name = rows.key.dropLast(family == .history ? 9 : 0)
                    let isMatch =
                        family == .register
                        ? (try? RegisterRow(rows.value)).map { isWanted($0.content) }
                        : (try? HistoryRow.decode(rows.value, number: 1))?.content.withUnsafeBytes(isWanted)
                    if isMatch ?? isWanted(rows.value),
                        let key = RegisterKey(checking: UnsafeRawBufferPointer(rebasing: name))
                    {
                        keys.append(key)
                    }
                    rows.next()
                }
                try rows.check()
            }
            return (keys, nil)
        }
    }

    private func write(_ batch: borrowing WriteBatch, to database: OpenDatabase) throws(DatabaseError) {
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
