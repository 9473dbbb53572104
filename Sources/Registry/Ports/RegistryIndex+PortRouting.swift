import Numbering

/// Index rows for the ports and port orders whose routing is pending, or has yet to be erased from an order.
extension RegistryIndex {
    /// Returns the row prefix for those whose routing names a customer.
    static func routedPorts(for customer: CustomerID) -> [UInt8] { IndexPrefix.routedPort.row("\(customer) ") }

    static func routingRows(of port: NumberPort, _ number: TelephoneNumber) -> [[UInt8]] {
        port.isOpen ? rows(Set([port.routing.customer].compactMap(\.self)), number.digits) : []
    }

    static func routingRows(of order: PortRecord) -> [[UInt8]] {
        order.needsRouting ? rows(order.routing.customers, order.id.base32) : []
    }

    private static func rows(_ customers: Set<CustomerID>, _ subject: String) -> [[UInt8]] {
        customers.map(\.description).sorted().map { IndexPrefix.routedPort.row("\($0) \(subject)") }
    }
}

extension PortRecord {
    /// Whether the order has routing that is still to be applied or erased.
    var needsRouting: Bool {
        guard !state.isOpen else { return routing != .none }
        let values = [routing.common] + routing.columns.flatMap(\.values)
        return values.contains { $0 != PortRouting(routingNumber: $0.routingNumber) }
    }
}
