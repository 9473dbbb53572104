/// Identifies a node within its cluster. IDs range from 1 to `largest` and are never reused for another store.
public struct NodeID: Hashable, Comparable, Sendable, CustomStringConvertible {
    /// The largest valid ID. The next value is reserved for `Ballot.floor(epoch:round:)`.
    public static let largest = UInt16.max - 1

    public let rawValue: UInt16

    /// Creates an ID from a trusted value. Traps unless the value is a valid ID.
    public init(_ rawValue: UInt16) {
        precondition((1...NodeID.largest).contains(rawValue), "a node ID must be 1 to 65,534")
        self.rawValue = rawValue
    }

    /// Creates an ID from untrusted input. Returns `nil` unless the value is a valid ID.
    public init?(checking rawValue: UInt64) {
        guard (1...UInt64(NodeID.largest)).contains(rawValue) else { return nil }
        self.rawValue = UInt16(rawValue)
    }

    public static func < (left: NodeID, right: NodeID) -> Bool { left.rawValue < right.rawValue }

    public var description: String { "n\(rawValue)" }
}
