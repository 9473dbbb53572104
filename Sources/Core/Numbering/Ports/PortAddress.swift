/// The two ways to name a port.
package enum PortAddress: Hashable, Sendable, CustomStringConvertible {
    /// The number's latest port, which may have been part of an order.
    case number(TelephoneNumber)
    case order(Identifier)

    package var description: String {
        switch self {
        case .number(let number): number.description
        case .order(let id): id.uuid
        }
    }

    /// The path of the port's page.
    package var path: String {
        switch self {
        case .number(let number): "/numbers/\(number)/port"
        case .order(let id): "/port-orders/" + id.uuid
        }
    }
}

extension PortRecord {
    package var address: PortAddress { isInNumber ? .number(allNumbers[0]) : .order(id) }
}
