import Paxos

/// What a replica knows about another node.
public struct Peer: Hashable, Sendable {
    /// Whether the outgoing connection to the peer is up.
    public internal(set) var isLinked = false
    /// The peer's store ID, or `nil` until its first heartbeat.
    public internal(set) var store: StoreID?
    public internal(set) var lastHeard: Moment?
    /// Whether the peer can store changes, according to its latest heartbeat.
    public internal(set) var canStore = true
    /// The end of the settled prefix of the peer's replication log, as last reported.
    public internal(set) var head: UInt64 = 0
    /// The position up to which this node has applied the peer's replication log.
    public internal(set) var cursor: UInt64 = 0
    /// The latest round-trip time measured with heartbeats.
    public internal(set) var roundTripMicroseconds: UInt64?
    /// The `sentAt` of the peer's latest heartbeat, on the peer's clock.
    var lastSentAt: Moment?
    /// The run ID in the peer's latest heartbeat.
    var run: UInt64?
    /// Detects two processes running as this peer at the same time.
    var runs = RunWatch()
    /// When the outstanding pull was sent, or `nil` if there is none.
    var pullSince: Moment?
    var lastPull: Moment?
    /// The commit sequence that covers the last page applied from the peer's log.
    var pageCommit: UInt64 = 0
    /// The commit that must be durable before the next page is requested, or `nil` if no page is due.
    var pullsAfter: UInt64?
    /// The number of missing registers adopted from this peer during the current catch-up.
    var adopted: UInt64 = 0

    /// The number of positions in the peer's log that this node has not processed yet.
    public var lag: UInt64 { head > cursor ? head - cursor : 0 }
}
