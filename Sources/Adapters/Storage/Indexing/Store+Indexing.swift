import Algorithms
import Dispatch
import Paxos
import Replication
import Synchronization

extension Store {
    /// The number of changes that the index is due to write, merge or rebuild.
    public var indexBacklog: Int { index.backlog }

    /// How far a rebuild of the index has come, or `nil` if there is none. Walks wait until it is done.
    public var indexRebuildPercent: Int? {
        index.rebuilt.withLock { $0.map { min(99, 100 * $0.done / max(1, $0.total)) } }
    }

    /// Deletes lasting rows that have expired. A crash or a rebuild can bring them back, to be deleted again.
    public func forgetIndex(_ rows: [[UInt8]]) {
        guard !rows.isEmpty else { return }
        index.follow(.forgotten(rows), changes: rows.count)
        index.keepUp()
    }

    /// Loads the stored runs and derives what they lack from the log. If they are of no use, it starts a rebuild.
    func openIndex() {
        reading { database in
            let settled: UInt64 = applied.settledThrough
            let last: UInt64 = max(settled, applied.lastPosition)
            let pending: [UInt64: LogFollower.Pending] = try pendingAcceptances(database)
            // A store that has lost writes may have kept rows of them.
            let found = try index.files.open(last: lost == nil ? last : 0)
            index.runs.withLock { runs in
                runs.follower = LogFollower(rules: rules, pending: pending, settledThrough: settled, last: last)
                (runs.stored, runs.position) = (found?.runs ?? [], found?.position ?? settled)
                runs.isWhole = found != nil || last == 0
            }
            guard found != nil || last == 0 else { return IndexRebuild.start(index, pending: pending, database) }
            if found == nil { index.files.list([], through: 0) }
            try recoverIndex(after: found?.position ?? 0, pending: pending, database)
            index.writer.async { [index] in index.writeBatch() }
            index.mergeSoon()
        }
    }

    func pendingAcceptances(_ database: OpenDatabase) throws -> [UInt64: LogFollower.Pending] {
        let keys: [RegisterKey] = try database.unsettled(after: applied.settledThrough).map(\.key)
        var pending: [UInt64: LogFollower.Pending] = [:]
        for case (let key, let row?) in zip(keys, try registers(keys, database)) {
            let shown: Version? = try chosenVersion(key, database)?.version
            pending[row.feedSequence] = LogFollower.Pending(key: key, accepted: row.accepted.version, shown: shown)
        }
        return pending
    }

    private func recoverIndex(after position: UInt64, pending: [UInt64: LogFollower.Pending], _ database: OpenDatabase)
        throws
    {
        // The index can have a version whose mark as chosen was lost. Other pending versions must leave no trace.
        var changes = IndexChanges()
        for open in pending.values {
            let rows: [[UInt8]] = rules.rows(open.key, open.accepted)
            let lasting: [[UInt8]] = rules.lasting(rows)
            for row in rows where !lasting.contains(row) && index(prefix: row, from: row).row == row {
                changes.delete(row)
            }
        }
        if changes.count > 0 { index.add(changes.takeRun(), changes: 1) }

        let history = RowIterator(database, .history, to: nil, isPassing: true)
        for keys in try database.keysWithAddedHistory(since: position).chunks(ofCount: 1_024) {
            try replay(Array(keys), from: history)
        }
        var cursor: UInt64 = position
        while cursor < applied.lastPosition {
            let rows = try storedFeedRows(at: cursor + 1...UInt64.max, limit: 1_024, database).found
            try replay(rows.map(\.row.key), from: history)
            cursor = rows.last?.position ?? .max
        }
    }

    private func replay(_ keys: [RegisterKey], from history: borrowing RowIterator) throws {
        var changes = IndexChanges()
        for case (let key, let shown?) in zip(keys, chosenVersions(keys).map { $0?.version }) {
            // After a fork, the index can have a version that isn't below the current one.
            try rules.replay(key, before: .max, then: shown, from: history, in: &changes)
        }
        index.add(changes.takeRun(), changes: keys.count)
    }
}

extension OpenDatabase {
    /// Returns the registers whose history got versions while the log ended at `position` or later.
    fileprivate func keysWithAddedHistory(since position: UInt64) throws -> [RegisterKey] {
        let first: [UInt8] = MetaKey.addedHistory(at: position)
        let rows = RowIterator(self, .meta, from: first, to: MetaKey.addedHistory(at: .max))
        var keys: [RegisterKey] = []
        while rows.isValid {
            guard let key = RegisterKey(checking: UnsafeRawBufferPointer(rebasing: rows.key[first.count...])) else {
                throw MalformedRow(what: "meta")
            }
            keys.append(key)
            rows.next()
        }
        try rows.check()
        return keys
    }
}
