import Numbering

/// A carrier's request for a new port order.
public struct PortOrderDraft: Sendable {
    /// The gaining carrier, or `nil` for the caller's carrier.
    public var ocn: OCN?
    /// The numbers to port, in any sequence, or `nil` for all numbers that the PIN covers.
    public var numbers: [TelephoneNumber]?
    /// A PIN that covers all of the numbers, or `nil` to request the losing carrier's approval.
    package var pin: PINText?
    /// The due date, or `nil` for the earliest one.
    public var dueAt: Timestamp?
    public var reference: String?
    package var details: PortDetails
    public var remarks: String?
    /// Whether to leave out numbers that are not portable. If false, a single number that is not portable prevents the
    /// order from being placed.
    public var leavesOut: Bool
    /// The earlier order whose rejected, expired or stopped numbers this order requests again, if any.
    var corrects: PortRecord?
    /// See `PortRecord`.
    var list: Identifier?
    /// What the numbers get at the instant of the port. A correction starts from the routing of the earlier order.
    package var routing = PortOrderRouting.Changes.none

    package init(
        ocn: OCN? = nil,
        numbers: [TelephoneNumber]?,
        pin: PINText? = nil,
        dueAt: Timestamp?,
        reference: String? = nil,
        details: PortDetails = .none,
        remarks: String? = nil,
        leavesOut: Bool = false
    ) {
        self.ocn = ocn
        self.numbers = numbers
        self.pin = pin
        self.dueAt = dueAt
        self.reference = reference
        self.details = details
        self.remarks = remarks
        self.leavesOut = leavesOut
    }
}

/// The result of checking or placing a draft port order.
struct PortOrderReport: Sendable {
    /// The order, or `nil` if none was placed.
    var order: Versioned<PortRecord>?
    /// All numbers that were requested or that the PIN covers, in ascending order.
    var numbers: [TelephoneNumber] = []
    /// The reasons that numbers are not portable. Portable numbers have no entry.
    var obstacles: [TelephoneNumber: [Refusal]] = [:]
    /// The losing carrier, or `nil` if none of the numbers has a carrier.
    var losing: OCN?
    /// The routing that the order has or would have, as far as the caller may see it.
    var routing = PortOrderRouting.none
    /// The fields in which rows had the losing carrier's own values.
    var ignoredFields: [NumberField] = []
    /// The PIN, if a correct one was provided.
    var pin: VerifiedPIN?
    /// The portable numbers that are released or unregistered.
    var idle: [TelephoneNumber] = []
}

/// The numbers requested for an order, from a quorum read.
struct WantedNumbers {
    /// The numbers, in ascending order.
    var numbers: [TelephoneNumber]
    /// The numbers' records, with `nil` for a number that was never allocated.
    var records: [NumberRecord?]
    /// The hash of the verified PIN, or `nil` if no PIN was provided.
    var pinHash: [UInt8]?
}
