import Numbering
import Paxos
import Replication

/// What a node can do for clients now.
public struct Readiness: Hashable, Sendable {
    /// What takes so much of a request's timeout that changes can end with an unknown outcome.
    package enum Slowness: String, CaseIterable, Sendable {
        case disk, network

        package var text: String {
            switch self {
            case .disk: "this node's disk is too slow"
            case .network: "round trips to the other nodes are too slow"
            }
        }
    }

    /// Whether the node can read single records from a majority.
    public let reads: Bool
    /// Whether the node accepts changes.
    public let changes: Bool
    /// Whether the local replica keeps up with the cluster. If not, a follower can't take silence to mean that nothing
    /// has changed, and should move to another node.
    public let isCurrent: Bool
    /// An explanation for the operator, or `nil` if the node can serve both reads and changes.
    public let problem: String?
    /// Why clients should prefer another node, although this one refuses nothing for it.
    package let slowness: [Slowness]

    /// Why the local replica, and so the node's routes, may lack changes, or `nil` if it is current.
    package var staleness: String? { isCurrent ? nil : problem ?? Slowness.disk.text }

    init(
        _ status: ReplicaStatus,
        isLoaded: Bool,
        indexPercent: Int?,
        lastingProblem: String?,
        timeout: Duration,
        outdated: () -> [NodeID]
    ) {
        reads = isLoaded && lastingProblem == nil && status.isQuorumReachable
        changes = reads && status.isCurrent && status.canChange
        if let lastingProblem {
            problem = lastingProblem
        } else if !status.isQuorumReachable, case let peers = outdated(), !peers.isEmpty {
            problem = Self.problem(refusing: peers)
        } else if isLoaded {
            problem = changes ? nil : Self.problem(status)
        } else if let indexPercent {
            problem = "this node is rebuilding its index: \(indexPercent)% done"
        } else if status.reachablePeers.isEmpty, !status.memberPeers.isEmpty {
            problem = "this node can't reach any other node yet"
        } else {
            problem = "this node is still loading its tables"
        }
        // A contested change needs two rounds, each with a round trip and a write.
        slowness = Slowness.allCases.filter { cause in
            .microseconds(cause == .disk ? status.syncMicroseconds : status.majorityRoundTripMicroseconds) >= timeout
                / 4
        }
        // Local reads show only what has reached the store, which then trails by several syncs.
        isCurrent = reads && status.isCurrent && !slowness.contains(.disk)
    }

    private static func problem(_ status: ReplicaStatus) -> String {
        guard status.latest.quorum.isVoter(status.node) else {
            return "this node is not a voter yet: \(promotionAdvice(status))"
        }
        guard status.isQuorumReachable else { return "too few nodes can be reached" }
        switch status.storeTrouble {
        case .full: return "this node's disk is nearly full: writes resume when space is freed"
        case .silent: return "this node's disk is not responding"
        case nil where status.canChange: return "this node is still catching up"
        case nil:
            return """
                changes need \(status.quorumSize) nodes that can store them, but only \(status.storingVoters) can: \
                check the other nodes' disks
                """
        }
    }

    private static func problem(refusing peers: [NodeID]) -> String {
        let names = peers.map { "\($0.rawValue)" }.joined(separator: ", ")
        return """
            \(peers.count == 1 ? "node \(names) runs" : "nodes \(names) run") a release before \
            \(FeatureLevel.previousRelease.version), which this node refuses: \(FeatureLevel.waysForward)
            """
    }

    /// The membership doesn't say which node a learner replaces, but it is usually the one voter that is down.
    private static func promotionAdvice(_ status: ReplicaStatus) -> String {
        guard !status.latest.isShared else { return "wait, because the voters promote an admitted node by themselves" }
        let command = "e164 cluster promote \(status.node.rawValue)"
        let down = status.latest.members.filter { $0.isVoter && !status.reachablePeers.contains($0.node) }
        guard down.count == 1, let old = down.first?.node.rawValue else {
            return "run `\(command)`, and add --replacing with the old node's number if this node replaces one"
        }
        return "run `\(command) --replacing \(old)` if it replaces node \(old), and `\(command)` otherwise"
    }
}

extension Records {
    /// Whether a read of the index would have to wait.
    package var isRebuildingIndex: Bool { stored.indexRebuildPercent != nil }

    public var readiness: Readiness {
        let status = status
        return Readiness(
            status,
            isLoaded: tables.isLoaded,
            indexPercent: stored.indexRebuildPercent,
            lastingProblem: lastingProblem(status),
            timeout: limits.commandTimeout
        ) {
            roster.outdatedMembers
        }
    }

    /// Returns a reason for not serving clients that waiting won't end, if this node has one.
    func lastingProblem(_ status: ReplicaStatus) -> String? {
        if status.isRemoved { return "this node was removed from the cluster" }
        if status.standing == .quarantined { return "this node is in quarantine: replace it with a new one" }
        return newerData.isFound ? "this node has data from a newer release that it can't read: upgrade it" : nil
    }
}
