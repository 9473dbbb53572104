import Dispatch
import Replication
import Synchronization

/// Holds the changes whose `DeferredRows` are not in the database yet, and writes those rows in large sorted batches.
///
///     storage thread --> [unsorted writes] --> [sorted runs] --> one table file, then the cursor
///
/// Searches read the runs too. The cursor is a position in the replication log, from which `Store+Indexing.swift`
/// rebuilds the backlog after a crash.
final class IndexBacklog: Sendable {
    private struct Incoming {
        var writes: [StoreWrite] = []
        /// The number of changes that are not in the database, whether or not they are sorted.
        var count = 0
        /// The number of changes since the last check for a quiet moment, or `nil` if no check is scheduled.
        var recent: Int?
        var isWoken = false
        var isClosed = false
    }

    private struct Sorted {
        /// The runs, oldest first. The first `sealed` ones are being written.
        var runs: [SortedIndexChanges] = []
        var sealed = 0
        /// The number of changes in the other runs, and the last log position in any run.
        var count = 0
        var position: UInt64 = 0
    }

    /// The number of changes that are sorted at a time. A search may have to sort about as many.
    private static let run = 256
    /// The backlog is also written when fewer than `run` changes arrive in this time, which is longer than the pauses
    /// between bulk orders.
    private static let quiet = DispatchTimeInterval.milliseconds(500)

    let rows: DeferredRows
    private let database: Database
    private let layout: StoreLayout
    private let space: DiskSpace
    private let batch: Int
    private let fail: @Sendable (DatabaseError) -> Never
    private let incoming = Mutex(Incoming())
    /// Take this lock before `incoming`, never after it.
    private let sorted = Mutex(Sorted())
    /// Whether a whole batch has been written since the last quiet moment.
    private let isUnderLoad = Atomic(false)
    /// Sorting has its own queue, so that it continues while a batch is written.
    private let sorter = DispatchQueue(label: "space.e164.index-sorter")
    private let writer = DispatchQueue(label: "space.e164.index")

    init(
        rows: DeferredRows,
        database: Database,
        layout: StoreLayout,
        space: DiskSpace,
        batch: Int,
        fail: @escaping @Sendable (DatabaseError) -> Never
    ) {
        self.rows = rows
        self.database = database
        self.layout = layout
        self.space = space
        self.batch = batch
        self.fail = fail
    }

    /// The number of changes whose rows are not in the database.
    var count: Int { incoming.withLock { $0.count } }

    /// Takes writes that have reached the disk. If the backlog then holds two batches, waits until it is written.
    func append(_ writes: [StoreWrite]) {
        let (mustSort, mustWatch, count) = incoming.withLock { incoming in
            let before = incoming.writes.count
            for write in writes {
                switch write {
                case .accept, .chosen: incoming.writes.append(write)
                default: break
                }
            }
            let added = incoming.writes.count - before
            guard added > 0 else { return (false, false, 0) }
            let mustSort = !incoming.isWoken && incoming.writes.count >= Self.run
            let mustWatch = incoming.recent == nil
            incoming.count += added
            incoming.recent = (incoming.recent ?? 0) + added
            if mustSort { incoming.isWoken = true }
            return (mustSort, mustWatch, incoming.count)
        }
        if mustWatch { watch() }
        if mustSort { sorter.async { self.sortInBackground() } }
        if count >= 2 * batch { writer.sync { writeBatch(if: self.count >= 2 * batch) } }
    }

    /// Returns the sorted runs of all changes, oldest first. Call this method before reading the database, because a
    /// run is dropped once the database has its rows.
    func runs() -> [SortedIndexChanges] {
        sorted.withLock { sorted in
            sort(into: &sorted)
            return sorted.runs
        }
    }

    /// Writes the backlog, and runs `body` before any more of it is written.
    func catchUp<Result>(_ body: () throws -> Result) rethrows -> Result {
        try writer.sync {
            write()
            return try body()
        }
    }

    /// Writes the backlog for the last time, if the disk has room, and removes the cursor. Earlier releases write these
    /// rows with their versions, so a store without a cursor has them all.
    func close() {
        writer.sync {
            if !space.isNearlyFull { write(isLast: true) }
            incoming.withLock { $0.isClosed = true }
        }
    }

    private func watch() {
        writer.asyncAfter(deadline: .now() + Self.quiet) { [weak self] in
            guard let self else { return }
            let isQuiet = incoming.withLock { $0.recent ?? 0 < Self.run && !$0.isClosed } && !space.isNearlyFull
            if isQuiet {
                paceCompaction(isUnderLoad: false)
                write()
            }
            let isWatching = incoming.withLock { incoming in
                // An empty backlog is not enough, because only a quiet moment restores the usual compaction.
                let isDone = isQuiet && incoming.count == 0
                incoming.recent = isDone || incoming.isClosed ? nil : 0
                return incoming.recent != nil
            }
            if isWatching { watch() }
        }
    }

    private func paceCompaction(isUnderLoad: Bool) {
        guard self.isUnderLoad.exchange(isUnderLoad, ordering: .relaxed) != isUnderLoad else { return }
        let files = DatabaseOptions.indexFiles
        database.open.compactIndex(atFiles: isUnderLoad ? files.underLoad : files.usual)
    }

    private func sortInBackground() {
        incoming.withLock { $0.isWoken = false }
        let isFull = sorted.withLock { sorted in
            sort(into: &sorted)
            return sorted.count >= batch
        }
        if isFull { writer.async { self.writeBatch(if: self.sorted.withLock { $0.count >= self.batch }) } }
    }

    private func sort(into sorted: inout Sorted) {
        var writes: [StoreWrite] = []
        incoming.withLock { swap(&$0.writes, &writes) }
        guard !writes.isEmpty else { return }
        sorted.count += writes.count
        for case .accept(_, let row, _, _) in writes { sorted.position = row.feedSequence }
        var run = rows.changes(of: writes)
        // Merging runs of similar size keeps them few. Large ones are left alone, because searches wait for this lock.
        while sorted.runs.count > sorted.sealed, let last = sorted.runs.last, last.count <= run.count * 3 / 2,
            last.count + run.count <= batch / 4
        {
            run = .merging([sorted.runs.removeLast(), run])
        }
        if run.count > 0 { sorted.runs.append(run) }
    }

    private func writeBatch(if isFull: Bool) {
        // A failed write would disable the store, and a node with a full disk adds almost nothing to the backlog.
        guard isFull, !space.isNearlyFull, !incoming.withLock({ $0.isClosed }) else { return }
        paceCompaction(isUnderLoad: true)
        write()
    }

    /// Writes all changes. Call this method only on `writer`.
    private func write(isLast: Bool = false) {
        guard !incoming.withLock({ $0.isClosed }) else { return }
        let taken = sorted.withLock { sorted in
            sort(into: &sorted)
            sorted.sealed = sorted.runs.count
            defer { sorted.count = 0 }
            return sorted
        }
        guard taken.count > 0 || isLast else { return }
        let changes = SortedIndexChanges.merging(taken.runs)
        let open = database.open
        let rest = WriteBatch(open)
        do throws(DatabaseError) {
            // A table file costs a third as much per row, but many small ones would keep compaction busy.
            if changes.count >= batch / 2 {
                try open.ingest(changes, through: layout.indexFile)
            } else {
                changes.write(to: rest)
            }
            if isLast {
                rest.delete(.meta, MetaKey.indexedThrough)
            } else if taken.position > 0 {
                rest.put(.meta, MetaKey.indexedThrough, [UInt8](ordered: taken.position))
            }
            try open.write(rest, synced: false)
        } catch {
            fail(error)
        }
        sorted.withLock { sorted in
            sorted.runs.removeFirst(sorted.sealed)
            sorted.sealed = 0
        }
        incoming.withLock { $0.count -= taken.count }
    }
}
