public import Paxos
public import Replication

/// The messages that still pass between a member and a removed voter until the member has copied what it needs.
///
/// A new epoch can start only with the acceptances of a majority of the previous voters, and a removed voter may hold
/// the only reachable copy of an old version. The member therefore keeps asking, but gives nothing in return.
extension PeerMessage {
    /// Whether a member may send this message to a removed voter.
    var isDrainingRequest: Bool {
        switch self {
        case .heartbeat, .membership, .mergePull, .historyPull: true
        default: false
        }
    }

    /// Whether a member may accept this message from a removed voter.
    var isDrainingReply: Bool {
        switch self {
        case .heartbeat, .membership, .mergePage, .history: true
        default: false
        }
    }
}

extension Membership {
    /// Whether a node was removed in this epoch or an earlier one. Node IDs are never reused, and a node of a later
    /// epoch has an ID above `largestNode`.
    public func hasRemoved(_ node: NodeID) -> Bool { node <= largestNode && member(node) == nil }
}
