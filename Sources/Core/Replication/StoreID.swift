/// Permanently identifies a store. It is generated at random when a data directory is formatted and is never reused.
///
/// Votes and cursors belong to a store, not to a network address. A failed disk that is replaced by an empty one is a
/// different store (safety rules 12 and 14).
public struct StoreID: Hashable, Sendable, CustomStringConvertible {
    public let rawValue: UInt64

    public init(_ rawValue: UInt64) {
        self.rawValue = rawValue
    }

    public var description: String {
        let digits = String(rawValue, radix: 16)
        return String(repeating: "0", count: 16 - digits.count) + digits
    }
}
