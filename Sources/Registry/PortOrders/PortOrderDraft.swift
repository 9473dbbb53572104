import Numbering

/// What a carrier asks for with a port order.
public struct PortOrderDraft: Sendable {
    /// The gaining carrier; `nil` for the caller's own.
    public var ocn: OCN?
    /// In any order; `nil` for all that the PIN stands for.
    public var numbers: [TelephoneNumber]?
    /// One for all numbers; `nil` to ask the losing carrier.
    public var pin: PINText?
    public var dueAt: Timestamp
    public var reference: String?
    public var details: PortDetails
    public var remarks: String?
    /// Whether to leave out numbers that are not portable. Otherwise any such number prevents the order.
    public var leavesOut: Bool

    public init(
        ocn: OCN? = nil,
        numbers: [TelephoneNumber]?,
        pin: PINText? = nil,
        dueAt: Timestamp,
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

/// The result of checking or placing a draft.
public struct PortOrderReport: Sendable {
    /// The order; `nil` when none was placed.
    public var order: Versioned<PortOrderRecord>?
    /// All numbers that were asked for, or that the PIN stands for, ascending.
    public var numbers: [TelephoneNumber]
    /// The reasons that numbers are not portable. Portable numbers have no entry.
    public var obstacles: [TelephoneNumber: [Refusal]]
    /// The carrier that the order goes to; `nil` when no number has one.
    public var losing: OCN?
    /// The right PIN that was shown.
    var pin: PortOrderPIN?
}

/// The numbers requested for an order, from a quorum read.
struct WantedNumbers {
    /// Ascending.
    var numbers: [TelephoneNumber]
    /// The numbers' records, with `nil` for a number that was never allocated.
    var records: [NumberRecord?]
    /// The hash of the PIN that was shown and is right; `nil` when none was shown.
    var pinHash: [UInt8]?
}
