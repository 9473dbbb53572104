import Paxos
import Replication
import Wire

/// A client's position in the change feed: one position in the log of each relevant store.
///
/// A position for store S means that the client has seen everything in S's log up to that point. The client may have
/// read the changes in S's log either from S itself or from a node that replicated them. The client can therefore
/// resume on any node that the cursor names. After resuming, the client may see some changes twice, but it never misses
/// a change. Store IDs are permanent.
public struct ChangeCursor: Hashable, Sendable, CustomStringConvertible {
    /// Positions in other stores' logs that count once the client has read one store's log up to `position`.
    struct Pending: Hashable, Sendable {
        let store: StoreID
        var position: UInt64
        var marks: [StoreID: UInt64] = [:]
    }

    /// The position in each store's feed. The cursor holds at most `maximumStores` entries.
    private(set) var positions: [StoreID: UInt64]
    /// Only the node that noted these positions can confirm them. Any other node discards them.
    var pending: Pending?

    /// The maximum number of stores in a cursor.
    static let maximumStores = 128
    /// From this many stores on, a cursor drops those of former members.
    static let crowdedStores = 24
    /// No store has this ID. Its position is a digest of the cluster's ID.
    private static let clusterEntry = StoreID(0)

    init(_ positions: [StoreID: UInt64] = [:]) {
        self.positions = positions
    }

    /// Parses the format that `description` produces.
    public init?(_ text: String) {
        let parts = text.split(separator: "~", omittingEmptySubsequences: false)
        guard !text.isEmpty, let positions = Self.positions(parts[0]) else { return nil }
        self.positions = positions
        guard parts.count > 1 else { return }
        guard parts.count == 3, let anchor = Self.positions(parts[1]), anchor.count == 1, let first = anchor.first,
            let marks = Self.positions(parts[2])
        else { return nil }
        pending = Pending(store: first.key, position: first.value, marks: marks)
    }

    private static func positions(_ text: Substring) -> [StoreID: UInt64]? {
        guard !text.isEmpty else { return [:] }
        var positions: [StoreID: UInt64] = [:]
        let parts = text.split(separator: ".", omittingEmptySubsequences: false)
        guard parts.count <= maximumStores else { return nil }
        for part in parts {
            let sides = part.split(separator: "-", omittingEmptySubsequences: false)
            guard sides.count == 2, sides[0].utf8.count == 16, let store = UInt64(sides[0], radix: 16),
                sides[1].utf8.allSatisfy({ (0x30...0x39).contains($0) }), let position = UInt64(sides[1]),
                positions.updateValue(position, forKey: StoreID(store)) == nil
            else { return nil }
        }
        return positions
    }

    /// The positions in ascending order of store ID, such as `"00c0ffee00c0ffee-120.0123456789abcdef-98"`, followed by
    /// any pending positions.
    public var description: String {
        guard let pending else { return Self.text(positions) }
        return [positions, [pending.store: pending.position], pending.marks].map(Self.text).joined(separator: "~")
    }

    private static func text(_ positions: [StoreID: UInt64]) -> String {
        positions.sorted { $0.key.rawValue < $1.key.rawValue }.map { "\($0.key)-\($0.value)" }.joined(separator: ".")
    }

    subscript(store: StoreID) -> UInt64? { positions[store] }

    /// Whether a cluster issued this cursor, or `nil` if the cursor is from a release that didn't say.
    func isFrom(cluster: String) -> Bool? { positions[Self.clusterEntry].map { $0 == Self.digest(of: cluster) } }

    mutating func name(cluster: String) { positions[Self.clusterEntry] = Self.digest(of: cluster) }

    private static func digest(of cluster: String) -> UInt64 {
        VersionHash.hash(number: 1, base: .none, content: Array(cluster.utf8)).low >> 32
    }

    /// Returns the cursor advanced to a position in a store's log, without any pending positions.
    func at(_ position: UInt64, of store: StoreID) -> ChangeCursor {
        var cursor = ChangeCursor(positions)
        cursor.positions[store] = position
        return cursor
    }

    /// Returns a cursor that also covers the given positions in other stores' logs. The changes that the client has
    /// already seen must include everything up to the positions in `contained`.
    func containing(_ contained: [StoreID: UInt64]) -> ChangeCursor {
        var cursor = self
        cursor.positions.merge(contained) { max($0, $1) }
        return cursor
    }

    /// Returns the cursor without the positions of all other stores than the given ones.
    func limited(to stores: Set<StoreID>) -> ChangeCursor {
        var cursor = self
        cursor.positions = positions.filter { stores.contains($0.key) }
        return cursor
    }

    /// Records that the client has received a page of a store's log, from after `position` through `next`.
    ///
    /// The log omits a record that it lists again later. If this node fails before the client gets there, the client
    /// needs the record from another node. Positions in other stores' logs therefore count only after the client has
    /// reached the end that this log had when they were noted, and when it last omitted a record.
    mutating func advance(from position: UInt64, to next: UInt64, in feed: FeedPage, of store: StoreID) {
        positions[store] = next
        let own = pending?.store == store ? pending : nil
        var waiting = own ?? Pending(store: store, position: feed.head, marks: feed.contained)
        let hasOmissions = position + UInt64(feed.entries.count) < feed.next
        if hasOmissions { waiting.position = max(waiting.position, feed.head) }
        let isReached = next >= waiting.position
        if isReached { self = containing(waiting.marks) }
        pending = isReached ? nil : waiting
    }
}
