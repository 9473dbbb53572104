/// Identifies a node within its cluster. IDs range from 1 to 63 and are never reused for another store.
public struct NodeID: Hashable, Comparable, Sendable, CustomStringConvertible {
    /// The largest valid ID. `NodeSet` uses one bit of a 64-bit word for each node.
    public static let largest: UInt16 = 63

    public let rawValue: UInt16

    /// Creates an ID from a trusted value. Traps unless the value is between 1 and 63.
    public init(_ rawValue: UInt16) {
        precondition((1...NodeID.largest).contains(rawValue), "a node ID must be 1 to 63")
        self.rawValue = rawValue
    }

    /// Creates an ID from untrusted input. Returns `nil` unless the value is between 1 and 63.
    public init?(checking rawValue: UInt64) {
        guard (1...UInt64(NodeID.largest)).contains(rawValue) else { return nil }
        self.rawValue = UInt16(rawValue)
    }

    public static func < (left: NodeID, right: NodeID) -> Bool { left.rawValue < right.rawValue }

    public var description: String { "n\(rawValue)" }
}
