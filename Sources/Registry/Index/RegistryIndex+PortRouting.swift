import Numbering

/// Index rows for pending ports and port orders that have routing.
extension RegistryIndex {
    /// The row prefix for all of them.
    static let routedPorts = IndexPrefix.routedPort.bytes

    /// Returns the row prefix for those whose routing names a customer.
    static func routedPorts(for customer: CustomerID) -> [UInt8] { IndexPrefix.routedPort.row("\(customer) ") }

    static func routingRows(of port: NumberPort, _ number: TelephoneNumber) -> [[UInt8]] {
        port.hasPendingRouting ? rows(Set([port.routing.customer].compactMap(\.self)), number.digits) : []
    }

    static func routingRows(of order: PortOrderRecord) -> [[UInt8]] {
        order.hasPendingRouting ? rows(order.routing.customers, order.id.base32) : []
    }

    private static func rows(_ customers: Set<CustomerID>, _ subject: String) -> [[UInt8]] {
        (customers.isEmpty ? [""] : customers.map(\.description).sorted()).map {
            IndexPrefix.routedPort.row("\($0) \(subject)")
        }
    }
}

extension NumberPort {
    var hasPendingRouting: Bool { isOpen && routing != .none }
}

extension PortOrderRecord {
    var hasPendingRouting: Bool { state.isOpen && routing != .none }
}
