import Paxos
import Replication

/// A membership, and which of its nodes could take part in changes right now.
public struct MembershipOutlook: Hashable, Sendable {
    public let membership: Membership
    /// Why each unavailable member is unavailable, such as "is quarantined".
    public let obstacles: [NodeID: String]

    /// Judges `membership` by a node's `status`. A peer counts only if it was heard from since the `earlier` status,
    /// because a node that has just failed still appears reachable for a few seconds.
    public init(_ membership: Membership, status: ReplicaStatus, earlier: ReplicaStatus) {
        var obstacles: [NodeID: String] = [:]
        for node in membership.members.map(\.node) where node != status.node {
            guard let peer = status.peers[node], status.reachablePeers.contains(node),
                peer.lastHeard != earlier.peers[node]?.lastHeard
            else {
                obstacles[node] = "is not responding"
                continue
            }
            if !peer.canStore { obstacles[node] = "can't store changes" }
            if peer.isQuarantined { obstacles[node] = "is quarantined" }
        }
        self.membership = membership
        self.obstacles = obstacles
    }

    /// Whether enough voters are available to commit changes, and with them any later membership change.
    public var hasMajority: Bool {
        membership.quorum.voters.count { obstacles[$0] == nil } >= membership.quorum.size
    }

    /// Why there is no majority, as part of a sentence.
    package var shortfall: String {
        let voters = membership.quorum.voters
        let reasons = voters.compactMap { node in obstacles[node].map { "node \(node.rawValue) \($0)" } }
        return "writes would need \(membership.quorum.size) of the voters (\(voters.map(\.rawValue).listed)), but "
            + reasons.joined(separator: " and ")
    }
}

extension Cluster {
    /// How long a membership change waits to hear from the members. A busy node counts as reachable for as long.
    private static let rollCall = Duration.seconds(3)

    /// Finds out which nodes of a future membership are available.
    func outlook(for membership: Membership) async -> MembershipOutlook {
        let earlier = records.status
        let deadline = ContinuousClock.now + Self.rollCall
        while true {
            let latest = records.status
            let outlook = MembershipOutlook(membership, status: latest, earlier: earlier)
            let isComplete = latest.reachablePeers.allSatisfy {
                latest.peers[$0]?.lastHeard != earlier.peers[$0]?.lastHeard
            }
            // Without a majority, keep waiting: the connection to a node that has just started may be about to open.
            if isComplete && outlook.hasMajority || ContinuousClock.now >= deadline { return outlook }
            // The replica publishes its status periodically, without a signal.
            guard (try? await Task.sleep(for: .milliseconds(20))) != nil else { return outlook }
        }
    }
}
