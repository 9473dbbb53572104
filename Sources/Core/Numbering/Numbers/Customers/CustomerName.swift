/// A way to identify a customer: by ID or by the carrier's reference.
package enum CustomerName: Hashable, Sendable {
    case id(CustomerID)
    /// The carrier's own reference for the customer, which must match exactly.
    case reference(String)

    /// Treats the text as a customer ID if it has the format of one, and as the carrier's reference otherwise.
    package init(_ text: String) {
        self = CustomerID(text).map { .id($0) } ?? .reference(text)
    }

    package var text: String {
        switch self {
        case .id(let id): id.description
        case .reference(let reference): reference
        }
    }
}
