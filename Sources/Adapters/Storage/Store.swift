import Glibc
public import Replication
import Synchronization

/// A node's durable storage, which keeps registers, the replication log, history and indexes in one RocksDB database.
///
/// Writes go through `enqueue`, and their completion is reported to the closure passed to `start`. Reads are
/// synchronous and thread-safe, but may block on the disk, so do not run them on the cooperative pool. See `DESIGN.md`.
public final class Store: StoreReader, Sendable {
    public let identity: StoreIdentity
    public let options: StoreOptions

    let layout: StoreLayout
    /// A directory for temporary files, which is emptied at every start.
    package var scratchFolder: String { layout.scratch }
    let database: Database
    let overlay = ChosenOverlay()
    let tail: FeedTail
    let applied: AppliedPositions
    /// The progress recorded in the witness file if the database is behind that point, or `nil` if no writes are
    /// missing. If this value is not `nil`, the end of the write-ahead log was lost and the node must not vote (safety
    /// rule 15).
    public let lost: StoreWitness?
    /// `nil` unless this store began as a copy of another.
    public let origin: StoreOrigin?
    let copying = Mutex(Copying.idle)
    let knownDamage: Mutex<String?>
    let rules: IndexRules
    let index: Index
    let hot: HotRegisters
    /// Held while erased index rows are listed or purged.
    let erasing: Mutex<Void> = Mutex(())
    let queue: StorageQueue
    private let space: DiskSpace
    private let compactionPause: CompactionPause
    private let onFatal: @Sendable (StoreError) -> Never

    init(
        _ opened: OpenedStore,
        options: StoreOptions,
        indexRules: IndexRules,
        onFatal: @escaping @Sendable (StoreError) -> Never
    ) {
        let layout = opened.layout
        identity = opened.identity
        self.layout = layout
        self.options = options
        lost = opened.lost
        origin = opened.origin
        knownDamage = Mutex(Store.damage(at: layout.path))
        self.onFatal = onFatal
        database = Database(opened.database)
        applied = AppliedPositions(settledThrough: opened.settledThrough, last: opened.lastPosition)
        tail = FeedTail(limit: options.feedTail)
        space = DiskSpace(path: layout.path, reserveBytes: options.diskReserveBytes)
        compactionPause = CompactionPause(path: layout.path, database: database, isPaused: opened.pausesCompactions)
        rules = indexRules
        index = Index(
            rules: rules,
            database: database,
            layout: layout,
            space: space,
            options: options,
            onFatal: onFatal
        )
        hot = HotRegisters(kind: options.hotKind)
        let limit = options.queueOverflow
        queue = StorageQueue(
            database: database,
            index: index,
            hot: hot,
            overlay: overlay,
            tail: tail,
            applied: applied,
            commitSequence: opened.commitSequence,
            witness: opened.witness,
            markLimit: options.markLimit,
            overflow: limit
        ) { failure in
            switch failure {
            case .write(let cause):
                onFatal(layout.failure(writing: cause))
            case .overflow:
                onFatal(.overflow(layout.path, limit: limit))
            }
        }
        openIndex()
    }

    deinit {
        if !queue.isClosed { close() }
    }

    public var path: String { layout.path }

    /// The default failure handler: writes a line to standard error and exits with status 70. The handler skips
    /// cleanup, because cleanup might write to the failed store.
    public static let stopProcess: @Sendable (StoreError) -> Never = { error in
        let line = Array("e164: \(error.message)\n".utf8)
        _ = line.withUnsafeBytes { Glibc.write(STDERR_FILENO, $0.baseAddress, $0.count) }
        _exit(70)
    }

    // MARK: - Writing

    /// Sets the callback for durable commits. Call this method once, before the first write.
    ///
    /// - Parameter onDurable: Called on the storage thread after each batch, with the commit sequence of its last
    ///   write. If there is nothing to write, `enqueue` calls `onDurable` directly. The callback must return quickly
    ///   and must not close the store.
    public func start(onDurable: @escaping @Sendable (_ through: UInt64) -> Void) {
        queue.start(onDurable)
    }

    /// Queues the writes from one step of the replica in order, and returns immediately.
    ///
    /// Call this method from one thread at a time, so that writes stay in the order in which the replica produced them.
    /// `through` is the commit sequence of the last write, counted from the start of the process. If `writes` is empty,
    /// `through` is still reported to `onDurable` once all earlier writes are done.
    public func enqueue(_ writes: [StoreWrite], through: UInt64) {
        queue.enqueue(writes, through: through)
    }

    /// Flushes the write-ahead log to table files at shutdown, so that the next start need not replay it.
    ///
    /// This method does nothing if the disk might not have room for the table files.
    public func emptyLog() {
        guard !isDiskNearlyFull, DiskSpace.freeBytes(at: path) ?? 0 > 2 * options.writeBuffersBytes else { return }
        index.flush()
        do throws(DatabaseError) { try database.open.flush() } catch { failWriting(error) }
    }

    func failWriting(_ error: DatabaseError) -> Never {
        onFatal(layout.failure(writing: error.text))
    }

    /// The number of writes that are not yet on disk.
    public var queuedWrites: Int { queue.count }

    /// Whether the queue is below its limit, so that the node may accept new work.
    ///
    /// Even when the queue is over its limit, writes for work that the node has already accepted must still be queued.
    /// If the queue reaches four times its limit, the process stops.
    public var hasRoom: Bool { queuedWrites < options.queueLimit }

    /// Whether new work should be refused because little space is left (safety rule 23). This check is inexpensive.
    public var isDiskNearlyFull: Bool { space.isNearlyFull }

    /// Counts of the batches and writes since the store was opened.
    public var counters: StoreCounters { queue.counters }

    /// Writes what is queued and closes the database. Calling this method again has no effect.
    ///
    /// Reads in progress finish first, on their own threads. Reading or writing after the store is closed is a
    /// programming error.
    public func close() {
        copying.withLock { copying in
            defer { copying = .closed }
            guard copying == .sending else { return }
            try? Directory.remove(layout.checkpoint)
        }
        compactionPause.end()
        // Skip writing the flags that mark values as chosen if the disk is nearly full, because a failed write would
        // disable the store. The node settles the unflagged values again at its next start.
        queue.close(writesMarks: !isDiskNearlyFull)
        database.close()
    }

    // MARK: - Reading

    /// Runs a read. The process stops if a row is unreadable, so that such a row is never reported as missing or
    /// replaced by an older value (safety rules 20 and 22).
    func reading<Result>(_ body: (OpenDatabase) throws -> Result) -> Result {
        RocksDBCounters.switchOff()
        do { return try body(database.open) } catch { onFatal(.readFailed(path, error)) }
    }
}

extension Store {
    /// RocksDB's statistics on writes and syncs, which are the only proof that the log is synced.
    package var diagnosis: String { database.open.text("rocksdb.dbstats") ?? "" }
}
