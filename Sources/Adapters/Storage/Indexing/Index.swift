import Dispatch
import Replication
import Synchronization

/// The index, which follows the replication log. `docs/internals/decisions/0012-index.md` has the reasons.
///
///     writes --> [events] --sorter--> [runs in memory] --writer--> [stored runs] <--merger
///
/// A walk reads all runs, after it has sorted the remaining events itself. What a crash loses from memory is derived
/// again from the log (`Store+Indexing.swift`).
final class Index: Sendable {
    private struct Incoming {
        var events: [LogFollower.Event] = []
        var unsorted: Int = 0
        /// The number of changes that are not stored, whether or not they are sorted.
        var unwritten: Int = 0
        var isWoken: Bool = false
    }

    struct Runs {
        var follower: LogFollower
        /// Oldest first. The merger has claimed the first `claimed` ones.
        var stored: [IndexRun]
        var claimed: Int = 0
        /// Oldest first, and later than the stored ones. The first `sealed` ones are being written.
        var memory: [IndexRun] = []
        var sealed: Int = 0
        /// The stored runs cover the log through this position.
        var position: UInt64
        /// Whether the runs begin with the log. They don't until a rebuild is done.
        var isWhole: Bool
        var nextCleaning: ContinuousClock.Instant = .now
    }

    /// The number of changes that are sorted at a time. A walk may have to sort about as many.
    private static let sortedAtOnce: Int = 1_024

    let rules: IndexRules
    let files: IndexFiles
    let database: Database
    /// The number of changes that are written at a time.
    let batch: Int
    let runs: Mutex<Runs>
    /// Changes which runs are stored. Merges of more than a moment run on `merger`, so that writing goes on.
    let writer: DispatchQueue = DispatchQueue(label: "space.e164.index")
    let merger: DispatchQueue = DispatchQueue(label: "space.e164.index-merger")
    /// The rows that the merger is about to merge, or is merging.
    let merging: Atomic<Int> = Atomic(0)
    /// Entered while the index is rebuilt.
    let rebuilding: DispatchGroup = DispatchGroup()
    /// The registers that a rebuild has read, and about how many there are.
    let rebuilt: Mutex<(done: Int, total: Int)?> = Mutex(nil)
    private let sorter: DispatchQueue = DispatchQueue(label: "space.e164.index-sorter")
    /// Take this lock after `runs`, never before it.
    private let incoming: Mutex<Incoming> = Mutex(Incoming())
    private let stopped: Atomic<Bool> = Atomic(false)
    private let path: String
    private let onFatal: @Sendable (StoreError) -> Never

    /// Creates an index without rows, for `Store.openIndex` to fill.
    init(
        rules: IndexRules,
        database: Database,
        layout: StoreLayout,
        space: DiskSpace,
        options: StoreOptions,
        onFatal: @escaping @Sendable (StoreError) -> Never
    ) {
        (self.rules, self.database, self.onFatal) = (rules, database, onFatal)
        (path, batch) = (layout.path, options.indexBatch)
        files = IndexFiles(
            database: database,
            layout: layout,
            space: space,
            version: rules.version,
            partBytes: options.indexFileBytes,
            onFatal: onFatal
        )
        let follower = LogFollower(rules: rules, pending: [:], settledThrough: 0, last: 0)
        runs = Mutex(Runs(follower: follower, stored: [], position: 0, isWhole: false))
    }

    /// Whether the node is shutting down, which ends all work but the last write.
    var isStopped: Bool { stopped.load(ordering: .acquiring) }

    /// The changes that are due to be written, merged or rebuilt. Less than a batch can stay in memory for good.
    var backlog: Int {
        let unwritten: Int = incoming.withLock { $0.unwritten }
        return (unwritten < batch ? 0 : unwritten) + merging.load(ordering: .relaxed)
            + rebuilt.withLock { $0.map { max(1, $0.total - $0.done) } ?? 0 }
    }

    // MARK: - Following the log

    /// Takes an event with a number of changes, without waiting.
    func follow(_ event: LogFollower.Event, changes: Int) {
        let mustWake: Bool = incoming.withLock { incoming in
            incoming.events.append(event)
            incoming.unsorted += changes
            incoming.unwritten += changes
            let isDue: Bool =
                max(incoming.unsorted, incoming.events.count) >= Self.sortedAtOnce
                || incoming.unwritten >= batch && incoming.unwritten - changes < batch
            guard isDue, !incoming.isWoken else { return false }
            incoming.isWoken = true
            return true
        }
        guard mustWake else { return }
        sorter.async { [self] in
            incoming.withLock { $0.isWoken = false }
            guard !isStopped else { return }
            runs.withLock { _ = sort(into: &$0) }
            if has(batches: 1) { writer.async { self.writeBatch() } }
        }
    }

    /// Waits until the changes in memory are written, if they are too many.
    func keepUp() {
        if has(batches: 2) { writer.sync { if has(batches: 2), !isStopped { write() } } }
    }

    /// Adds rows that are derived from `count` changes, after those of all events so far.
    func add(_ run: IndexRun, changes count: Int) {
        runs.withLock { runs in
            _ = sort(into: &runs)
            append(run, to: &runs)
            incoming.withLock { $0.unwritten += count }
        }
    }

    private func has(batches: Int) -> Bool { incoming.withLock { $0.unwritten >= batches * batch } }

    /// Returns how many changes the runs in memory then have.
    private func sort(into runs: inout Runs) -> Int {
        var events: [LogFollower.Event] = []
        let count: Int = incoming.withLock { incoming in
            swap(&incoming.events, &events)
            incoming.unsorted = 0
            return incoming.unwritten
        }
        var changes = IndexChanges()
        for event in events { runs.follower.follow(event, into: &changes) }
        if changes.count > 0 { append(changes.takeRun(), to: &runs) }
        return count
    }

    private func append(_ run: IndexRun, to runs: inout Runs) {
        // Large runs are left alone, because walks wait for this lock.
        let policy = MergePolicy(ratio: 3, least: batch / 256, most: batch)
        let due: [IndexRun] = Array(policy.due(runs.memory[runs.sealed...], with: run.count))
        guard !due.isEmpty else { return runs.memory.append(run) }
        var merged = IndexRun.Builder()
        reading {
            var rows = MergedRuns(due + [run], in: database.open, isPassing: true)
            try rows.seek([])
            while let row = rows.row {
                merged.append(row, isDeletion: rows.isDeletion)
                try rows.next()
            }
        }
        runs.memory.removeLast(due.count)
        runs.memory.append(merged.finish())
    }

    // MARK: - Reading

    /// Returns a snapshot with every event so far. It waits for a rebuild, so that no answer is short.
    func snapshot() -> MergedRuns {
        rebuilding.wait()
        return runs.withLock { runs in
            precondition(runs.isWhole, "the store is closed")
            _ = sort(into: &runs)
            // A run's files are deleted only after it has left the list, so under the lock they still exist.
            return MergedRuns(runs.stored + runs.memory, in: database.open, isPassing: false)
        }
    }

    /// Stops the process if a row is unreadable, as `Store.reading` does.
    func reading<Result>(_ body: () throws -> Result) -> Result {
        do { return try body() } catch { onFatal(.readFailed(path, error)) }
    }

    // MARK: - Writing

    /// Call this method only on `writer`.
    func writeBatch() {
        while !isStopped, has(batches: 1), write() {}
    }

    /// Stores the runs in memory, and returns whether the disk had room. Call this method only on `writer`.
    @discardableResult
    func write() -> Bool {
        guard files.hasRoom else { return false }
        let (taken, count) = runs.withLock { runs in
            let count: Int = sort(into: &runs)
            runs.sealed = runs.memory.count
            return (runs, count)
        }
        let position: UInt64 = taken.follower.settledThrough
        guard count > 0 || !taken.memory.isEmpty || position > taken.position else { return true }
        var policy: MergePolicy = mergePolicy
        policy.most = 32 * batch
        let free: ArraySlice<IndexRun> = taken.memory.isEmpty ? [] : taken.stored[taken.claimed...]
        let due: [IndexRun] = Array(policy.due(free, with: taken.memory.rowCount))
        let isOldest: Bool = taken.isWhole && due.count == taken.stored.count
        let written: IndexRun? = reading {
            try files.write(
                due + taken.memory,
                isStopped: { false },
                keeps: { _, isDeletion in !isOldest || !isDeletion }
            )
        }
        guard let written else { return false }
        store(position: position) { $0.dropLast(due.count) + [written] }
        incoming.withLock { $0.unwritten -= count }
        mergeSoon()
        return true
    }

    /// Lists other stored runs, and deletes the files that they no longer have. With a `position`, they also replace the
    /// sealed runs in memory. Call this method only on `writer`.
    func store(position: UInt64? = nil, isWhole: Bool = false, _ change: ([IndexRun]) -> [IndexRun]) {
        let (old, listed, wasWhole) = runs.withLock { ($0.stored, position ?? $0.position, $0.isWhole) }
        let new: [IndexRun] = change(old).filter { $0.count > 0 }
        if isWhole || wasWhole { files.list(new, through: listed) }
        runs.withLock { runs in
            (runs.stored, runs.position, runs.isWhole) = (new, listed, isWhole || wasWhole)
            guard position != nil else { return }
            runs.memory.removeFirst(runs.sealed)
            runs.sealed = 0
        }
        let kept: Set<UInt64> = Set(new.flatMap(\.parts).map(\.id))
        files.delete(old.flatMap(\.parts).filter { !kept.contains($0.id) })
    }

    // MARK: - Stopping

    /// Ends a merge, a purge or a rebuild early, and starts no other.
    func stop() { stopped.store(true, ordering: .releasing) }

    /// Stores what is in memory, if the disk has room, so that the next start has nothing to derive.
    func flush() {
        writer.sync { if runs.withLock({ $0.isWhole }) { write() } }
    }

    func close() {
        stop()
        sorter.sync {}
        merger.sync {}
        flush()
    }
}
