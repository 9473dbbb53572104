import Paxos

/// Tells when a node has read a majority's logs as far as they went at some moment (I24).
///
/// A quorum read finds the latest version of one register. This is for work that must list registers.
package struct ReadBarrier: Sendable {
    private let start: Moment
    /// Each log's end when it was first seen after the start. A busy log's latest end would never be reached.
    private var ends: [NodeID: UInt64] = [:]

    /// The logs that have been read far enough, and how far. A register that was changed again has moved past that position.
    package private(set) var tails: [NodeID: UInt64] = [:]

    package init(at start: Moment) {
        self.start = start
    }

    package mutating func isPassed(by status: ReplicaStatus) -> Bool {
        let quorum = status.membership.quorum
        tails = [:]
        for voter in quorum.voters {
            guard let peer = status.peers[voter], !peer.isQuarantined, let asOf = peer.acceptedAsOf, asOf >= start
            else { continue }
            if hasRead(voter, through: peer.cursor, of: peer.acceptedThrough) { tails[voter] = peer.cursor }
        }
        // A peer's news also shows that the status itself is from after the start.
        if quorum.isVoter(status.node), !ends.isEmpty || quorum.size == 1,
            hasRead(status.node, through: status.settledThrough, of: status.feedPosition)
        {
            tails[status.node] = status.settledThrough
        }
        return tails.count >= quorum.size
    }

    /// Once the barrier is passed, takes the next page of one of the `tails`. Returns `false` for any other page.
    package mutating func take(_ page: MergePage, from node: NodeID) -> Bool {
        guard tails[node] == page.after else { return false }
        tails[node] = page.isComplete ? nil : page.next
        return true
    }

    private mutating func hasRead(_ node: NodeID, through position: UInt64, of latestEnd: UInt64) -> Bool {
        let end = ends[node] ?? latestEnd
        ends[node] = end
        return position >= end
    }
}
