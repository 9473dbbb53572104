import Dispatch
import Glibc
import Paxos
import Replication
import Synchronization

/// Derives the whole index from the records as they were when the store opened. The node goes on writing meanwhile, and
/// those changes become later runs.
///
/// The `Sendable` conformance is `@unchecked` because only the merger's queue uses it once it has been created.
final class IndexRebuild: @unchecked Sendable {
    private let index: Index
    private let pending: [UInt64: LogFollower.Pending]
    private let registers: RowIterator
    private let history: RowIterator
    private var runs: [IndexRun] = []

    private init(_ index: Index, pending: [UInt64: LogFollower.Pending], _ database: OpenDatabase) {
        (self.index, self.pending) = (index, pending)
        registers = RowIterator(database, .register, to: nil, isPassing: true)
        history = RowIterator(database, .history, to: nil, isPassing: true)
    }

    /// Starts in the background. Call this method before the store's first write.
    static func start(_ index: Index, pending: [UInt64: LogFollower.Pending], _ database: OpenDatabase) {
        let rebuild = IndexRebuild(index, pending: pending, database)
        let total = Int(clamping: database.property("rocksdb.estimate-num-keys", of: .register))
        index.rebuilt.withLock { $0 = (0, total) }
        index.merger.async(group: index.rebuilding) {
            guard index.reading(rebuild.run) else { return }
            index.writer.sync { index.store(isWhole: true) { rebuild.runs + $0 } }
            index.rebuilt.withLock { $0 = nil }
            index.mergeSoon()
        }
    }

    /// Returns `false` if the node stops first. The next start begins again.
    private func run() throws -> Bool {
        RocksDBCounters.switchOff()
        var (changes, done) = (IndexChanges(), 0)
        registers.seek([0])
        while registers.isValid {
            let key: RegisterKey = try Store.registerKey(registers.key)
            let row = try RegisterRow(registers.value)
            if let shown = pending[row.feedSequence].map(\.shown) ?? row.version {
                try index.rules.replay(key, before: shown.number, then: shown, from: history, in: &changes)
            }
            registers.next()
            done += 1
            guard done % index.batch == 0 || changes.count >= 8 * index.batch else { continue }
            let run: IndexRun = changes.takeRun()
            let due: ArraySlice<IndexRun> = MergePolicy(ratio: 15, least: 0).due(runs[...], with: run.count)
            guard try merge(run, withLast: due.count) else { return false }
            index.rebuilt.withLock { $0?.done = done }
        }
        try registers.check()
        return try merge(changes.takeRun(), withLast: runs.count)
    }

    /// Waits for as long as the disk is nearly full.
    private func merge(_ run: IndexRun, withLast count: Int) throws -> Bool {
        let due: [IndexRun] = runs.suffix(count)
        while !index.isStopped {
            // All changes of a register are in one run, so no deletion is needed.
            let merged: IndexRun? = try index.files.write(due + [run], isStopped: { index.isStopped }) { !$1 }
            guard let merged else {
                usleep(100_000)
                continue
            }
            runs = runs.dropLast(count) + [merged]
            index.files.delete(due.flatMap(\.parts))
            return true
        }
        return false
    }
}

extension IndexRules {
    /// Adds the changes of a register's history, which correct the index whichever of those versions it has.
    func replay(
        _ key: RegisterKey,
        before number: UInt64,
        then shown: Version,
        from history: borrowing RowIterator,
        in changes: inout IndexChanges
    ) throws {
        var old: Version?
        if number > 1, keepsHistory(key) {
            let end: [UInt8] = HistoryRow.key(key, number)
            history.seek(HistoryRow.key(key, 1))
            while history.isValid, history.key.precedes(end) {
                let version: Version = try HistoryRow.decode(history.value, number: HistoryRow.number(history.key))
                replace(old, with: version, of: key, in: &changes)
                old = version
                history.next()
            }
            try history.check()
        }
        replace(old, with: shown, of: key, in: &changes)
    }
}
