import Crypto
import Numbering

/// What a customer needs to protect its numbers: how many there are, how many are locked, and which are being ported.
public struct CustomerOverview: Sendable {
    public var numberCount = 0
    /// Numbers that have the customer's own port lock.
    public var lockedCount = 0
    /// Earliest due date first.
    public var ports: [PendingPort] = []
    /// `false` if the customer has more numbers than one request covers. The overview then has the first ones only.
    public var isComplete = true
}

/// A customer's share of one port order, or all of its single ports to one carrier.
///
/// It excludes the rest of the order: other numbers, the customer service record, the reference and remarks.
public struct PendingPort: Sendable {
    /// Opaque, and the same on every node.
    public let id: String
    public let gaining: OCN
    /// The numbers, in ascending order.
    public private(set) var numbers: [TelephoneNumber] = []
    /// Numbers that will be ported without any further approval.
    public private(set) var approvedCount = 0
    /// The earliest due date.
    public private(set) var dueAt: Timestamp
    /// The latest due date. Only single ports can differ from `dueAt`.
    public private(set) var lastDueAt: Timestamp
    /// `false` once an order is closed to changes, a minute before its due date.
    public let canStop: Bool

    init(_ port: NumberPort, of customer: CustomerID, canStop: Bool) {
        id = Self.id(of: port, customer)
        gaining = port.gaining
        dueAt = port.dueAt
        lastDueAt = port.dueAt
        self.canStop = canStop
    }

    static func id(of port: NumberPort, _ customer: CustomerID) -> String {
        let text = "pending port \(customer) \(port.order?.uuid ?? port.gaining.description)"
        return Hexadecimal.encode(Array(SHA256.hash(data: Array(text.utf8)).prefix(6)))
    }

    mutating func add(_ number: TelephoneNumber, _ port: NumberPort) {
        numbers.append(number)
        if port.state == .approved || port.state == .cooling { approvedCount += 1 }
        dueAt = min(dueAt, port.dueAt)
        lastDueAt = max(lastDueAt, port.dueAt)
    }
}
