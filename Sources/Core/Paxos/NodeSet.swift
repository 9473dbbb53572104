/// A set of nodes. Counting votes in a set makes duplicate votes harmless (rule 12).
public struct NodeSet: Hashable, Sendable {
    /// One bit for each ID below 64, so that most clusters count votes without allocating.
    private var bits: UInt64 = 0
    /// The larger IDs in ascending order, or `nil` if there are none.
    private var larger: [NodeID]?

    public init() {}

    public init(_ nodes: some Sequence<NodeID>) {
        for node in nodes { insert(node) }
    }

    public var count: Int { bits.nonzeroBitCount + (larger?.count ?? 0) }

    public mutating func insert(_ node: NodeID) {
        if let bit = Self.bit(node) {
            bits |= bit
        } else if !contains(node) {
            larger = ((larger ?? []) + [node]).sorted()
        }
    }

    public mutating func remove(_ node: NodeID) {
        if let bit = Self.bit(node) { return bits &= ~bit }
        larger?.removeAll { $0 == node }
        if larger == [] { larger = nil }
    }

    func union(_ other: NodeSet) -> NodeSet {
        var both = self
        both.bits |= other.bits
        other.larger?.forEach { both.insert($0) }
        return both
    }

    public func contains(_ node: NodeID) -> Bool {
        Self.bit(node).map { bits & $0 != 0 } ?? larger?.contains(node) ?? false
    }

    /// The members in ascending order.
    public var nodes: [NodeID] { (1..<64).map(NodeID.init).filter(contains) + (larger ?? []) }

    private static func bit(_ node: NodeID) -> UInt64? { node.rawValue < 64 ? 1 << UInt64(node.rawValue) : nil }
}
