/// A set of nodes stored as a bitmap. Counting votes in a set makes duplicate votes harmless (rule 12).
public struct NodeSet: Hashable, Sendable {
    private var bits: UInt64 = 0

    public init() {}

    public init(_ nodes: some Sequence<NodeID>) {
        for node in nodes { insert(node) }
    }

    public var count: Int { bits.nonzeroBitCount }

    public mutating func insert(_ node: NodeID) { bits |= 1 << UInt64(node.rawValue) }

    public mutating func remove(_ node: NodeID) { bits &= ~(1 << UInt64(node.rawValue)) }

    func union(_ other: NodeSet) -> NodeSet {
        var both = self
        both.bits |= other.bits
        return both
    }

    public func contains(_ node: NodeID) -> Bool { bits & (1 << UInt64(node.rawValue)) != 0 }

    /// The members in ascending order.
    public var nodes: [NodeID] {
        (1...NodeID.largest).lazy.map(NodeID.init).filter(contains)
    }
}
