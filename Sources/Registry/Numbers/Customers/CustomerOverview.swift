import Numbering

/// The summary that helps a customer protect its numbers: how many numbers it has, how many are locked, and which are
/// being ported.
public struct CustomerOverview: Sendable {
    public var numberCount = 0
    /// How many of the numbers have the customer's own port lock.
    public var lockedCount = 0
    /// The customer's pending ports, earliest due date first.
    public var ports: [PendingPort] = []
    /// Whether the overview covers all of the customer's numbers. If the customer has more numbers than one request can
    /// process, only the first numbers are included.
    public var isComplete = true
}

/// The part of one port order that affects a customer, or all of the customer's single-number ports to one carrier.
///
/// A pending port omits the port order's other numbers, customer service record, reference and remarks.
public struct PendingPort: Sendable {
    /// An opaque ID for the pending port, which is the same on every node.
    public let id: String
    public let gaining: OCN
    /// Whether the numbers are in a port order.
    public let isOrder: Bool
    /// The numbers, in ascending order.
    public private(set) var numbers: [TelephoneNumber] = []
    /// How many of the numbers will be ported without any further approval.
    public private(set) var approvedCount = 0
    /// The earliest due date.
    public private(set) var dueAt: Timestamp
    /// The earliest time at which one of the numbers can port, which *Port now* can put before its due date.
    package private(set) var earliestAt: Timestamp
    /// The latest due date. It can differ from `dueAt` only for a group of single-number ports.
    public private(set) var lastDueAt: Timestamp
    /// Whether the customer can still stop the port. A port order is closed to changes one minute before its due date.
    public let canStop: Bool

    init(_ port: NumberPort, of customer: CustomerID, canStop: Bool) {
        id = Self.id(of: port, customer)
        gaining = port.gaining
        isOrder = port.order != nil
        dueAt = port.dueAt
        earliestAt = port.portNowFrom ?? port.dueAt
        lastDueAt = port.dueAt
        self.canStop = canStop
    }

    static func id(of port: NumberPort, _ customer: CustomerID) -> String {
        let text = "pending port \(customer) \(port.order?.uuid ?? port.gaining.description)"
        return Hexadecimal.hash(text, bytes: 6)
    }

    mutating func add(_ number: TelephoneNumber, _ port: NumberPort) {
        numbers.append(number)
        if port.state == .approved || port.state == .cooling { approvedCount += 1 }
        dueAt = min(dueAt, port.dueAt)
        earliestAt = min(earliestAt, port.portNowFrom ?? port.dueAt)
        lastDueAt = max(lastDueAt, port.dueAt)
    }
}
