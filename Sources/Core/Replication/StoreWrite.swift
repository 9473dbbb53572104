import Paxos

/// A single write to the store. The writes in a batch become durable atomically.
public enum StoreWrite: Hashable, Sendable {
    /// Raises the durable round bound (`RoundBound`). Must be synced.
    case roundBound(UInt64)

    /// Records an acceptance: the register's new row, and its replication log entry (marked unsettled). Must be synced.
    ///
    /// - Parameters:
    ///   - replacing: The log position of the previous acceptance, whose entry is deleted, or 0 if there was none.
    ///   - settledBase: The previous version, if this node holds it. That version is added to the history.
    case accept(RegisterKey, StoredRegister, replacing: UInt64, settledBase: Version?)

    /// Marks the acceptance at this log position as chosen. Needs no sync, because the register is settled again if the
    /// mark is lost.
    case chosen(RegisterKey, StoredRegister)

    /// Adds a chosen version to the register's history. Needs no sync.
    ///
    /// An acceptance that replaces a chosen version, and has no `settledBase`, comes right after this write of that version.
    case history(RegisterKey, Version)

    /// Keeps a version of a forked register that the register continues without. Must be synced.
    case displaced(RegisterKey, Version)

    /// Deletes a displaced version once it is replicated, and replaces the register's history, which may have the earlier
    /// versions of that branch. Needs no sync.
    case leaveBranch(RegisterKey, displaced: Version, history: [Version])

    /// Records that this node has applied another store's replication log up to this position. Needs no sync.
    case cursor(StoreID, UInt64)

    /// Records the furthest progress seen for another store. Needs no sync.
    case witness(StoreID, StoreWitness)

    /// Records the latest state that another store has reported directly. Needs no sync.
    case mark(StoreID, StoreMark)

    /// Replaces the list of runs that advanced this store. Must be synced.
    case past(StorePast)

    /// Records that this store has lost promises or votes and must never vote again. Must be synced.
    case quarantine

    /// Records that this membership is chosen, so this store must not vote in any earlier epoch. Must be synced.
    case seal(Membership)

    /// Records that this node has activated this membership's epoch. Must be synced.
    case activate(Membership)

    /// Records that every acceptance up to this log position is chosen or superseded. Needs no sync.
    case settledThrough(UInt64)

    /// Whether a batch that contains this write must be synced before it is reported durable.
    public var mustSync: Bool {
        switch self {
        case .roundBound, .accept, .displaced, .past, .quarantine, .seal, .activate: true
        case .chosen, .history, .leaveBranch, .cursor, .witness, .mark, .settledThrough: false
        }
    }
}
