import Replication

/// A route server's place in the route feed. It is valid on every node, and route servers treat its text as opaque.
public struct RouteCursor: Hashable, Sendable, CustomStringConvertible {
    /// The place in the stores' logs. During a snapshot, the pending position is where following begins.
    var log = ChangeCursor()
    /// The rest of the snapshot, or `nil` after it.
    var snapshot: RouteSnapshot?

    /// The cursor of a route server that has no data.
    public init() {}

    /// Parses the format that `description` produces.
    public init?(_ text: String) {
        guard !text.isEmpty else { return }
        let end = text.lastIndex(of: "~")
        guard let log = ChangeCursor(String(text[..<(end ?? text.endIndex)])), (log.pending == nil) == (end == nil)
        else { return nil }
        self.log = log
        guard let rest = end.map({ text[$0...].dropFirst() }), !rest.isEmpty else { return }
        snapshot = RouteSnapshot(String(rest))
        if snapshot == nil { return nil }
    }

    public var description: String { log.pending == nil ? log.description : "\(log)~\(snapshot?.description ?? "")" }

    /// Records that the reader has received a page of a store's log, from after `position` through `next`.
    package mutating func advance(from position: UInt64, to next: UInt64, in feed: FeedPage, of store: StoreID) {
        log.advance(from: position, to: next, in: feed, of: store)
    }
}
