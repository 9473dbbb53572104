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
}
