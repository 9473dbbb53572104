/// The reason that decoding failed. For any input, decoding either succeeds or throws one of these errors.
public enum WireError: Error, Hashable, Sendable, CustomStringConvertible {
    /// The input is not valid protobuf, or is truncated.
    case malformed
    /// A required field is missing.
    case missing(String)
    /// A field has an invalid value, or an enumeration value that only newer nodes know.
    case invalid(String)
    /// The input has more bytes or elements than allowed.
    case tooLarge(String, count: Int, limit: Int)

    /// Prefixes the field name with its enclosing field, so that the error shows a full path such as
    /// `accept.ballot.node`.
    func inside(_ outer: String) -> WireError {
        switch self {
        case .malformed: .malformed
        case .missing(let field): .missing(outer + "." + field)
        case .invalid(let field): .invalid(outer + "." + field)
        case .tooLarge(let field, let count, let limit): .tooLarge(outer + "." + field, count: count, limit: limit)
        }
    }

    public var description: String {
        switch self {
        case .malformed: "not protobuf, or truncated"
        case .missing(let field): "\(field) is missing"
        case .invalid(let field): "\(field) is invalid"
        case .tooLarge(let field, let count, let limit): "\(field) has \(count), \(limit) are permitted"
        }
    }
}
