import Paxos

/// A snapshot of a replica's state, for the status page and metrics.
public struct ReplicaStatus: Hashable, Sendable {
    public let node: NodeID
    public let store: StoreID
    public let epoch: UInt32
    public let quorumSize: Int
    public let isQuorumReachable: Bool
    /// Whether this node has what the cluster has decided, apart from the last few seconds.
    public let isCaughtUp: Bool
    /// Whether this node has come close to a peer at any time since it started.
    package let wasNearPeer: Bool
    public let standing: Standing
    /// The reason this node cannot store changes, or `nil` if it can.
    public let storeTrouble: StoreTrouble?
    /// How long this node's disk currently takes for a write.
    package let syncMicroseconds: UInt64
    /// The number of reachable voters that can store changes, including this node.
    public let storingVoters: Int
    public let requests: Int
    public let unsettled: Int
    public let settledThrough: UInt64
    /// The last position assigned in this node's replication log, settled or not.
    public let feedPosition: UInt64
    public let round: UInt64
    public let peers: [NodeID: Peer]
    public let reachablePeers: [NodeID]
    /// The membership of the epoch that this node has activated.
    public let membership: Membership
    /// The known wall clocks, including this node's. The dictionary is empty until the node has read its own clock.
    public let clocks: [NodeID: ClockStanding]
    /// A membership that is chosen but not yet activated on this node. A node never activates a membership in which it
    /// is not a member.
    public let next: Membership?

    /// The last membership that is known to be chosen.
    public var latest: Membership { next ?? membership }

    /// Whether this node knows that it was removed from the cluster.
    public var isRemoved: Bool { next.map { $0.member(node) == nil } ?? false }

    /// The other nodes of the latest membership. Unlike `peers`, this leaves out removed nodes.
    public var memberPeers: [NodeID: Peer] { peers.filter { latest.member($0.key) != nil } }

    /// The reachable peers that can do their share of the background work.
    package var workingPeers: [NodeID] { writingPeers.filter { peers[$0]?.isIndexing == false } }

    /// The same with those that are rebuilding their index, and still vote.
    package var writingPeers: [NodeID] {
        reachablePeers.filter { peers[$0].map { $0.canStore && !$0.isQuarantined } ?? false }
    }

    /// The round trip to the farthest voter that this node needs for a majority, or 0 if it needs none or has none.
    package var majorityRoundTripMicroseconds: UInt64 {
        let times: [UInt64] = writingPeers.filter { membership.quorum.isVoter($0) }.compactMap {
            peers[$0]?.roundTripMicroseconds
        }
        return times.count < quorumSize - 1 ? 0 : times.sorted().prefix(quorumSize - 1).last ?? 0
    }

    /// Whether this node is caught up, and stays so.
    public var isCurrent: Bool { isQuorumReachable && isCaughtUp && storeTrouble == nil }

    /// Whether this node can currently commit changes. Reads require only a reachable quorum.
    public var canChange: Bool { isQuorumReachable && storeTrouble == nil && storingVoters >= quorumSize }
}

extension Replica {
    public var status: ReplicaStatus {
        ReplicaStatus(
            node: configuration.node,
            store: configuration.store,
            epoch: configuration.epoch,
            quorumSize: configuration.quorum.size,
            isQuorumReachable: isOpen,
            isCaughtUp: isCaughtUp,
            wasNearPeer: wasNearPeer || isNearPeer,
            standing: standing,
            storeTrouble: storeTrouble,
            syncMicroseconds: syncMicroseconds,
            storingVoters: storingVoters,
            requests: requestCount + bulk.count,
            unsettled: settled.openCount,
            settledThrough: settled.through,
            feedPosition: settled.last,
            round: rounds.current,
            peers: peers,
            reachablePeers: others.filter { isReachable($0) },
            membership: configuration.membership.moving(configuration.moves),
            clocks: clocks.standings(against: configuration.quorum, at: now),
            next: succession?.membership.moving(configuration.moves)
        )
    }
}
