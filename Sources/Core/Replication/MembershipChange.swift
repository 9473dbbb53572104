import Paxos

/// A reconfiguration that an operator can request.
public enum MembershipChange: Hashable, Sendable {
    /// Adds a node with an empty store as a learner.
    case add(Membership.Member)
    /// Promotes a learner to voter, optionally removing another node in the same step.
    case promote(NodeID, replacing: NodeID?)
    /// Removes a node permanently.
    case remove(NodeID)
    /// Gives every member its owner, which makes the cluster a shared one.
    case share([NodeID: Membership.Owner])
}

/// The reason a membership change is invalid.
public enum MembershipError: Error, Hashable, Sendable, CustomStringConvertible {
    case nodeInUse(NodeID, largest: NodeID)
    case storeInUse(StoreID)
    case notAMember(NodeID)
    case notALearner(NodeID)
    case lastVoter(NodeID)
    case tooManyMembers
    case ownerMissing(NodeID)
    case notShared
    case alreadyShared
    case keyInUse

    public var description: String {
        switch self {
        case .nodeInUse(let node, let largest):
            "node ID \(node.rawValue) is or was in use: a new node's ID must be greater than \(largest.rawValue)"
        case .storeInUse(let store): "the store \(store) belongs to another node"
        case .notAMember(let node): "node \(node.rawValue) is not a member of the cluster"
        case .notALearner(let node): "node \(node.rawValue) is already a voter"
        case .lastVoter(let node): "node \(node.rawValue) is the last voter"
        case .tooManyMembers: "a cluster has at most \(Membership.memberLimit) members: remove one first"
        case .ownerMissing(let node):
            "node \(node.rawValue) has no company and no public key: a node joins a shared cluster with `e164 cluster join`"
        case .notShared: "the cluster's nodes belong to no company yet: first run `e164 company add`"
        case .alreadyShared: "the cluster's nodes already belong to companies"
        case .keyInUse: "the public key belongs to another node"
        }
    }
}

extension Membership {
    /// Returns the membership of the next epoch, with `change` applied.
    public func applying(_ change: MembershipChange) throws(MembershipError) -> Membership {
        var members = members
        switch change {
        case .add(var member):
            guard member.node > largestNode else { throw .nodeInUse(member.node, largest: largestNode) }
            guard everybody.allSatisfy({ $0.store != member.store }) else { throw .storeInUse(member.store) }
            guard members.count < Self.memberLimit else { throw .tooManyMembers }
            guard member.owner == nil || isShared else { throw .notShared }
            member.isVoter = false
            members.append(member)
        case .promote(let node, let replaced):
            guard let index = members.firstIndex(where: { $0.node == node }) else { throw .notAMember(node) }
            guard !members[index].isVoter else { throw .notALearner(node) }
            members[index].isVoter = true
            if let replaced {
                guard member(replaced) != nil, replaced != node else { throw .notAMember(replaced) }
                members.removeAll { $0.node == replaced }
            }
        case .remove(let node):
            guard member(node) != nil else { throw .notAMember(node) }
            members.removeAll { $0.node == node }
            guard members.contains(where: \.isVoter) else { throw .lastVoter(node) }
        case .share(let owners):
            guard !isShared else { throw .alreadyShared }
            for index in members.indices { members[index].owner = owners[members[index].node] }
        }
        let keys = members.compactMap(\.owner?.key)
        if !keys.isEmpty, let other = members.first(where: { $0.owner == nil }) { throw .ownerMissing(other.node) }
        guard Set(keys).count == keys.count else { throw .keyInUse }
        let voters = self.members.filter(\.isVoter)
        return Membership(epoch: epoch + 1, members: members, previous: voters, largestNode: largestNode)
    }
}
