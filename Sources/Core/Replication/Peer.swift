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
    /// Whether the peer is rebuilding its index, according to its latest heartbeat. No quorum depends on it.
    public internal(set) var isIndexing: Bool = false
    /// Whether the peer has lost data and no longer votes, according to its latest heartbeat. No quorum depends
    /// on it.
    public internal(set) var isQuarantined = false
    /// The position up to which the peer's replication log is known to be chosen, as last reported by the peer.
    public internal(set) var head: UInt64 = 0
    /// The position up to which this node has applied the peer's replication log.
    public internal(set) var cursor: UInt64 = 0
    /// When this node last reached the end of the peer's replication log, or `nil` if it has not since the peer became
    /// reachable.
    var caughtUpAt: Moment?
    /// Whether this node has read the peer's whole log. A quarantined peer may have lost the end of it.
    var vouches: Bool { caughtUpAt != nil && !isQuarantined }
    /// The latest round-trip time measured with heartbeats.
    public internal(set) var roundTripMicroseconds: UInt64?
    /// The round-trip time without queues.
    var leastRoundTrip: UInt64?
    var bulkProbe: BulkProbe = BulkProbe()
    var pages = PagePace()
    var mergePages = PagePace()
    /// The time at which the peer sent its latest heartbeat, on the peer's monotonic clock.
    var lastSentAt: Moment?
    /// The end of the peer's log on its disk, settled or not, and a time on this node's clock at or after which the peer said so.
    var acceptedThrough: UInt64 = 0
    var acceptedAsOf: Moment?
    /// The ID of the peer's current process (its run ID), from its latest heartbeat.
    var run: UInt64?
    /// When this node sent its outstanding request for the peer's replication log, or `nil` if no request is
    /// outstanding.
    var pullSince: Moment?
    var lastPull: Moment?
    /// The sequence number of the local commit that includes the last page applied from the peer's replication log.
    var pageCommit: UInt64 = 0
    /// The commit that must be durable before this node requests the next page of the peer's replication log, or `nil`
    /// if there is no page to request.
    var pullsAfter: UInt64?
    /// The number of missing registers adopted from this peer during the current catch-up.
    var adopted: UInt64 = 0

    /// The position of this node's log after which the peer last asked for entries, or `nil` if it hasn't asked.
    package internal(set) var askedAfter: UInt64?

    /// A longer path can be told from a queue only while the link is idle.
    mutating func note(roundTrip: UInt64, isIdle: Bool) {
        let before = isIdle ? roundTripMicroseconds : leastRoundTrip
        (roundTripMicroseconds, leastRoundTrip) = (roundTrip, min(roundTrip, before ?? roundTrip))
    }

    /// The number of positions in the peer's log that this node has not processed yet.
    public var lag: UInt64 { head > cursor ? head - cursor : 0 }
}
