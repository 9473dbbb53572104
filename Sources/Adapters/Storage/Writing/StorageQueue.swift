import Dispatch
import Replication
import Synchronization

/// The store's write queue. Whenever the disk is idle, all queued writes are written as one batch with a single sync.
///
///     enqueue --> [writes] --(first one wakes the thread)--> one WriteBatch --> onDurable(through)
///
/// Blocking calls run on a dedicated dispatch queue, never on a thread of the cooperative pool.
final class StorageQueue: Sendable {
    private struct State {
        var writes: [StoreWrite] = []
        /// The commit sequence of the last write in `writes`, or `nil` if there is nothing to report.
        var through: UInt64?
        /// The number of writes that were passed to the database and have not completed.
        var inHand = 0
        var isWoken = false
        /// Whether a batch is being written and has not been reported yet.
        var isWriting = false
        var isClosed = false
        var onDurable: (@Sendable (UInt64) -> Void)?
        var counters = StoreCounters()
    }

    private let database: Database
    private let index: Index
    private let hot: HotRegisters
    private let overlay: ChosenOverlay
    private let tail: FeedTail
    private let applied: AppliedPositions
    // The witness file is accessed only on `thread`, so it needs no lock.
    private nonisolated(unsafe) let witness: TailWitness
    private let markLimit: Int
    private let overflow: Int
    private let fail: @Sendable (StorageQueueFailure) -> Never
    private let state: Mutex<State>
    private let thread = DispatchQueue(label: "space.e164.storage", qos: .userInitiated)

    init(
        database: Database,
        index: Index,
        hot: HotRegisters,
        overlay: ChosenOverlay,
        tail: FeedTail,
        applied: AppliedPositions,
        commitSequence: UInt64,
        witness: TailWitness,
        markLimit: Int,
        overflow: Int,
        fail: @escaping @Sendable (StorageQueueFailure) -> Never
    ) {
        self.database = database
        self.index = index
        self.hot = hot
        self.overlay = overlay
        self.tail = tail
        self.applied = applied
        self.witness = witness
        self.markLimit = markLimit
        self.overflow = overflow
        self.fail = fail
        var state = State()
        state.counters.commitSequence = commitSequence
        self.state = Mutex(state)
    }

    func start(_ onDurable: @escaping @Sendable (UInt64) -> Void) {
        state.withLock { state in
            precondition(state.onDurable == nil, "a store is started once")
            state.onDurable = onDurable
        }
    }

    func enqueue(_ writes: [StoreWrite], through: UInt64) {
        var marks: [UInt64] = []
        var rows: [StoreWrite] = []
        for write in writes {
            if case .chosen(_, let row) = write {
                marks.append(row.feedSequence)
                continue
            }
            if rows.isEmpty { rows.reserveCapacity(writes.count) }
            rows.append(write)
        }
        overlay.insert(marks)
        if !marks.isEmpty { index.follow(.chosen(marks), changes: 0) }
        let isDone = rows.isEmpty && !marks.isEmpty && overlay.count <= markLimit
        var report: (@Sendable (UInt64) -> Void)?
        let (mustWake, count) = state.withLock { state in
            precondition(!state.isClosed, "the store is closed")
            precondition(state.onDurable != nil, "a store is started before the first write")
            precondition(through >= state.through ?? 0, "commit sequences rise")
            if isDone, !state.isWoken, !state.isWriting {
                report = state.onDurable
                return (false, 0)
            }
            if state.writes.isEmpty { swap(&state.writes, &rows) } else { state.writes.append(contentsOf: rows) }
            state.through = through
            defer { state.isWoken = true }
            return (!state.isWoken, state.writes.count)
        }
        if count > overflow { fail(.overflow) }
        if mustWake { thread.async { self.drain() } }
        report?(through)
    }

    /// The number of writes that have not completed.
    var count: Int { state.withLock { $0.writes.count + $0.inHand } }

    var counters: StoreCounters { state.withLock { $0.counters } }

    /// Waits until the writes that are already queued have completed.
    func waitForWrites() { thread.sync { drain() } }

    /// Writes what is queued and stops accepting writes. Calling this method again has no effect. Do not call this
    /// method from `onDurable`.
    ///
    /// If `writesMarks` is true, this method also records on disk which values are chosen, so that the node has no
    /// values to settle at its next start.
    func close(writesMarks: Bool) {
        let wasClosed = state.withLock { state in
            defer { state.isClosed = true }
            return state.isClosed
        }
        guard !wasClosed else { return }
        thread.sync {
            drain()
            if writesMarks {
                writeMarks(beyond: 0)
                index.follow(.marked, changes: 0)
            }
            index.close()
        }
        // Release the callback, because it may hold a strong reference to the store's owner.
        state.withLock { $0.onDurable = nil }
    }

    var isClosed: Bool { state.withLock { $0.isClosed } }

    private func drain() {
        let (writes, through, sequence, onDurable) = state.withLock { state in
            defer {
                state.inHand = state.writes.count
                state.isWriting = state.through != nil
                state.writes = []
                state.through = nil
                state.isWoken = false
            }
            return (state.writes, state.through, state.counters.commitSequence, state.onDurable)
        }
        guard let through else { return }
        let synced = writes.isEmpty ? nil : write(writes, sequence: sequence + 1)
        writeMarks(beyond: markLimit)
        state.withLock { state in
            state.inHand = 0
            state.isWriting = false
            state.counters.add(writes: writes.count, wasSynced: synced != nil)
        }
        onDurable?(through)
        defer { index.keepUp() }
        // The witness file is updated after the responses are sent, so no request waits for that write.
        guard let synced else { return }
        if !witness.note(feedSequence: synced.feedSequence, roundBound: synced.roundBound) {
            fail(.write("the witness file next to the database can't be written"))
        }
    }

    /// Writes one batch. Returns the values to record in the witness file, or `nil` if the batch was not synced.
    private func write(_ writes: [StoreWrite], sequence: UInt64) -> StoreWitness? {
        let database = database.open
        let batch = WriteBatch(database)
        var builder = BatchBuilder(rules: index.rules, after: applied.lastPosition)
        builder.add(writes, to: batch)
        if builder.mustSync { batch.put(.meta, MetaKey.commitSequence, [UInt8](ordered: sequence)) }
        do {
            try builder.listRowsOfLeftBranches(in: database, to: batch)
            if !batch.isEmpty { try database.write(batch, synced: builder.mustSync) }
        } catch {
            // Never retry a failed write (safety rule 22).
            fail(.write((error as? DatabaseError)?.text ?? "a history row is malformed"))
        }
        // A reader that finds a new index row must also see its version.
        hot.note(writes)
        index.follow(.stored(writes), changes: builder.versions)
        // The order matters: a reader that no longer finds a position in the overlay rechecks the settled position.
        tail.note(writes)
        applied.raise(settledThrough: builder.settledThrough, last: builder.lastPosition)
        if builder.settledThrough > 0 { overlay.remove(through: builder.settledThrough) }
        guard builder.mustSync else { return nil }
        return StoreWitness(feedSequence: builder.lastPosition, roundBound: builder.roundBound)
    }

    /// Writes the chosen flags from `ChosenOverlay` to the replication log rows if the overlay holds more than `limit`
    /// positions. The overlay grows when an older pending value keeps the settled position from advancing. Writing the
    /// flags limits both the overlay's size and the recovery work after a restart.
    private func writeMarks(beyond limit: Int) {
        guard overlay.count > limit else { return }
        let positions = overlay.positions(through: applied.lastPosition)
        guard positions.count > limit else { return }
        let database = database.open
        let batch = WriteBatch(database)
        var builder = BatchBuilder(rules: index.rules, after: applied.lastPosition)
        do {
            // If a replication log row is missing, its value was superseded by a newer one. The row can't reappear,
            // because this queue is the only writer.
            try database.get(.feed, positions.map { [UInt8](ordered: $0) }) { place, row in
                if let row { builder.mark(try FeedRow(row), at: positions[place], in: batch) }
            }
            try database.write(batch, synced: false)
        } catch {
            fail(.write((error as? DatabaseError)?.text ?? "a feed row is malformed"))
        }
        overlay.remove(positions)
    }
}

/// The reason that the queue cannot continue.
enum StorageQueueFailure: Sendable {
    case write(String)
    case overflow
}
