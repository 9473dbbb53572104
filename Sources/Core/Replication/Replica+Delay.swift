import Paxos

/// Lets timers follow the measured delay. A timer that fires while its reply is still queued only lengthens the queue.
extension Replica {
    /// A longer round trip is more likely the trace of a pause than a property of the link.
    static let longestDelay: UInt64 = 5_000_000

    /// Only the nearest majority counts, because any other peer may be the one that is slow.
    func roundTripToQuorum(_ measured: (Peer) -> UInt64?) -> UInt64 {
        configuration.quorum.voters.compactMap {
            $0 == configuration.node ? 0 : canVote($0) ? peers[$0].flatMap(measured) : nil
        }
        .sorted().prefix(configuration.quorum.size).last ?? 0
    }

    func canVote(_ node: NodeID) -> Bool {
        isReachable(node) && peers[node].map { $0.canStore && !$0.isQuarantined } == true
    }

    func leastRoundTrip(to node: NodeID) -> UInt64 { min(peers[node]?.leastRoundTrip ?? 0, Self.longestDelay) }

    mutating func noteDelay() {
        delay = (
            min(roundTripToQuorum(\.roundTripMicroseconds), Self.longestDelay),
            min(roundTripToQuorum(\.leastRoundTrip), Self.longestDelay)
        )
    }

    /// Heartbeats report a queue only after they have passed it, so a node allows for the one that its bulk work is building.
    private var expectedRoundTrip: UInt64 { delay.latest + (bulk.isBusy ? 4 * bulk.window.target : 0) }

    /// No attempt waits longer than this.
    var longestAttempt: UInt64 { max(configuration.timing.attempt, 5 * Self.longestDelay) }

    /// Twice what both phases should take.
    var attemptTime: UInt64 { max(configuration.timing.attempt, 4 * expectedRoundTrip) }

    /// How long to wait for a page from a peer.
    func replyTime(of node: NodeID) -> UInt64 { 4 * min(peers[node]?.roundTripMicroseconds ?? 0, Self.longestDelay) }

    var firstReadPause: UInt64 { max(configuration.timing.readFallback, 2 * expectedRoundTrip) }

    /// How much longer than usual an announcement may take.
    var settleGrace: UInt64 { attemptTime - configuration.timing.attempt }
}
