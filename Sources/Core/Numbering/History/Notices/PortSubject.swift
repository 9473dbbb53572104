/// What a message about a port or its reversal says of the port.
package struct PortSubject: Hashable, Sendable {
    /// One of the recipient's numbers, by which it can recognize the port, and how many it has there.
    package var first: TelephoneNumber
    package var count: Int = 1
    /// The carriers' names.
    package let gaining: String
    package let losing: String
    /// The date that the message is about, in the numbers' local time.
    package var due: String = ""
    /// Only the carriers are told the reference.
    package var reference: String?
    package var isInNumber: Bool = true

    package init(first: TelephoneNumber, gaining: String, losing: String) {
        (self.first, self.gaining, self.losing) = (first, gaining, losing)
    }

    /// The name of a step's event. It is part of a message's ID, so another name would send recent notices again after
    /// an upgrade.
    func name(of kind: PortNotice.Kind) -> String {
        switch kind {
        case .requested(let hasPIN): !isInNumber ? "port-order-requested" : hasPIN ? "port-pending" : "port-requested"
        case .approved: isInNumber ? "port-pending" : "port-order-approved"
        case .stopped(_, let isCanceled):
            !isInNumber ? "port-order-stopped" : isCanceled ? "port-stopped" : "port-rejected"
        case .completed: isInNumber ? "port-completed" : "port-order-completed"
        case .disputed: "port-rejected"
        case .moved: "port-order-moved"
        case .dateProposed: "port-order-date-proposed"
        case .dateKept: "port-order-date-kept"
        case .remark: "port-remark"
        case .corrected: "port-corrected"
        }
    }
}
