/// A number's state, dates and fields, as given in an imported inventory. The number's carrier is stored separately.
///
/// A property is `nil` if the inventory does not provide it.
package struct InventoryEntry: Hashable, Sendable {
    package var state: NumberState
    /// When a reserved or aging number becomes available.
    package var stateUntil: Timestamp?
    /// When the carrier got the number.
    package var since: Timestamp?
    /// Whether the number was ported in, for inventories that do not name the previous carrier.
    package var isPorted: Bool
    /// The carrier that the number was last ported from. The previous carrier may no longer exist, so it need not be in
    /// the OCN table.
    package var portedFrom: OCN?
    /// The carrier whose block the number came from. This carrier does not need to be in the OCN table.
    package var originalOCN: OCN?
    package var locks: NumberLocks?
    /// The inventory's other fields.
    package var changes: NumberChanges
    /// The download reason, if the entry is a row of an NPAC download file.
    package var npac: NPACChange?

    /// Whether the NPAC has deleted the number's route, so that the number is routed according to its block again.
    package var isDeletion: Bool { npac?.reason == .deleted }

    package init(
        state: NumberState = .assigned,
        stateUntil: Timestamp? = nil,
        since: Timestamp? = nil,
        isPorted: Bool = false,
        portedFrom: OCN? = nil,
        originalOCN: OCN? = nil,
        locks: NumberLocks? = nil,
        changes: NumberChanges = .none,
        npac: NPACChange? = nil
    ) {
        self.state = state
        self.stateUntil = stateUntil
        self.since = since
        self.isPorted = isPorted
        self.portedFrom = portedFrom
        self.originalOCN = originalOCN
        self.locks = locks
        self.changes = changes
        self.npac = npac
    }
}
