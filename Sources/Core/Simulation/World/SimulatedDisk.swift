import Paxos
import Replication

/// One node's store, with a group commit as in production.
///
///     enqueue --> queued --(disk idle)--> in flight --(after a while)--> visible, and synced if any write asks for it
///
/// A crash loses the queued writes, and can lose the batch in flight and the newest unsynced batches. Each batch is
/// atomic, and a batch survives a crash only if all earlier batches do.
final class SimulatedDisk: StoreReader {
    struct Batch {
        var writes: [StoreWrite]
        var through: UInt64
        var mustSync: Bool { writes.contains(where: \.mustSync) }
    }

    let keys: KeyTable
    /// The disk contents that reads return, including writes that are not synced yet.
    private(set) var visible: DiskImage
    /// The contents that are guaranteed to survive a crash.
    private(set) var synced: DiskImage
    /// Batches that are visible but can be lost in a crash until a later batch is synced.
    private(set) var unsynced: [Batch] = []
    private(set) var inFlight: Batch?
    private var queued = Batch(writes: [], through: 0)
    /// Planted bug: writes are visible before they are synced.
    private let acknowledgesBeforeSync: Bool
    /// Planted bug: the disk reports that no register in a range has a row.
    private let forgetsTouched: Bool
    private let scansSlowly: Bool
    /// The progress counters that the store had before it was replaced by an older copy.
    private(set) var forgotten = StoreWitness.none
    /// A register whose row is unreadable. The node must not use the result of a read of the unreadable row.
    var unreadable: Int?
    /// Whether the node has tried to read the unreadable row.
    private var hasFailedRead = false
    /// A description of the first inconsistent write, for the report.
    private(set) var damage: String?

    init(keys: KeyTable, bug: PlantedBug?, scansSlowly: Bool) {
        self.scansSlowly = scansSlowly
        self.keys = keys
        acknowledgesBeforeSync = bug == .writeNotSynced
        forgetsTouched = bug == .rangeExceptionsForgotten
        visible = DiskImage(keys: keys.total, toleratesFallingBound: bug == .promiseForgotten || bug == .roundUncovered)
        synced = visible
    }

    func register(_ key: RegisterKey) -> StoredRegister? {
        let index = keys.index(of: key)
        guard index != unreadable else {
            hasFailedRead = true
            return nil
        }
        return visible.registers[index]
    }

    func touched(in range: RegisterRange) -> RangeMap? { scansSlowly ? nil : scan(range) }

    func scan(_ range: RegisterRange) -> RangeMap {
        guard !forgetsTouched else { return RangeMap() }
        let rows = visible.registers.indices.filter { visible.registers[$0] != nil }
        return RangeMap(of: rows.map { keys[$0] }, in: range)
    }

    /// Returns the registers in a range that have a row or a pending write.
    func written(in range: RegisterRange) -> RangeMap {
        var map = scan(range)
        for case .accept(let key, _, _, _) in pendingWrites { map.formUnion(RangeMap(of: [key], in: range)) }
        return map
    }

    /// The progress counters that the store will have once all pending writes complete.
    var writtenWitness: StoreWitness {
        pendingWrites.reduce(visible.witness) { witness, write in
            switch write {
            case .accept(_, let row, _, _):
                witness.merged(with: StoreWitness(feedSequence: row.feedSequence, roundBound: 0))
            case .roundBound(let bound): witness.merged(with: StoreWitness(feedSequence: 0, roundBound: bound))
            default: witness
            }
        }
    }

    private var pendingWrites: [StoreWrite] { (inFlight?.writes ?? []) + queued.writes }

    func enqueue(_ writes: [StoreWrite], through: UInt64) {
        queued.writes.append(contentsOf: writes)
        queued.through = through
        if acknowledgesBeforeSync { show(writes) }
    }

    /// Starts writing all queued writes as one batch, if the disk is idle.
    ///
    /// - Returns: Whether a batch was started, which the caller must `finish` later, and whether that batch will be
    ///   synced to disk.
    func start() -> (isStarted: Bool, syncs: Bool) {
        guard inFlight == nil, !queued.writes.isEmpty else { return (false, false) }
        let batch = queued
        inFlight = batch
        queued = Batch(writes: [], through: 0)
        return (true, batch.mustSync)
    }

    /// Completes the batch in flight.
    ///
    /// - Parameter isSyncIgnored: Whether the sync failed and a planted bug ignores the failure.
    /// - Returns: The commit sequence of the batch's last write, and the batches that are now durable.
    func finish(isSyncIgnored: Bool = false) -> (through: UInt64, madeSafe: [Batch]) {
        guard let batch = inFlight else { preconditionFailure("nothing was in flight") }
        inFlight = nil
        if !acknowledgesBeforeSync { show(batch.writes) }
        unsynced.append(batch)
        guard batch.mustSync, !isSyncIgnored else { return (batch.through, []) }
        let safe = unsynced
        unsynced = []
        for batch in safe { keep(batch.writes) }
        return (batch.through, safe)
    }

    /// Discards all unsynced batches except the first `kept`.
    ///
    /// - Returns: The batches that survived the crash even though they were never synced.
    func crash(keeping kept: Int) -> [Batch] {
        var open = unsynced
        if let inFlight { open.append(inFlight) }
        unsynced = []
        inFlight = nil
        queued = Batch(writes: [], through: 0)
        let safe = Array(open.prefix(kept))
        for batch in safe { keep(batch.writes) }
        visible = synced
        return safe
    }

    /// - Returns: Whether a read failed since the last call.
    func takeFailedRead() -> Bool {
        defer { hasFailedRead = false }
        return hasFailedRead
    }

    /// Erases a register's acceptance as if it had never been written. The node must be down.
    func lose(_ key: Int) {
        synced.lose(key)
        visible = synced
    }

    /// Returns the contents of a freshly formatted disk.
    func emptied() -> DiskImage { DiskImage(keys: keys.total) }

    /// Replaces the contents with an older copy. The node must be down.
    func restore(_ image: DiskImage) {
        forgotten = forgotten.merged(with: synced.witness)
        synced = image
        visible = image
    }

    /// Records that peers may have seen these progress counters from another machine that runs the same store.
    func heardElsewhere(_ witness: StoreWitness) {
        forgotten = forgotten.merged(with: witness)
    }

    /// The number of unsynced batches, each of which may or may not survive a crash.
    var openBatches: Int { unsynced.count + (inFlight == nil ? 0 : 1) }

    private func show(_ writes: [StoreWrite]) {
        for write in writes {
            if let wrong = visible.apply(write, keys), damage == nil { damage = wrong }
        }
    }

    private func keep(_ writes: [StoreWrite]) {
        for write in writes {
            if let wrong = synced.apply(write, keys), damage == nil { damage = wrong }
        }
    }
}
