/// A way to identify a customer: by ID or by the carrier's reference.
@nonexhaustive(warn)
public enum CustomerName: Hashable, Sendable {
    case id(CustomerID)
    /// The carrier's own reference for the customer, which must match exactly.
    case reference(String)

    /// Treats the text as a customer ID if it has the format of one, and as the carrier's reference otherwise.
    public init(_ text: String) {
        self = CustomerID(text).map { .id($0) } ?? .reference(text)
    }

    public var text: String {
        switch self {
        case .id(let id): id.description
        case .reference(let reference): reference
        }
    }
}
