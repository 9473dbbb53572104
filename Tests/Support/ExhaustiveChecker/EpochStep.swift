import Paxos

/// A transition between two states of an `EpochModel`.
enum EpochStep: CustomStringConvertible {
    case start
    case seal(NodeID, UInt32)
    case merge(NodeID, from: NodeID)
    case enter(NodeID, UInt32)
    case catchUp(NodeID, claim: Int)
    /// A node promises a claim's ballot. If that promise completes a quorum, the claim either proposes a version or
    /// learns who holds the number.
    case promise(NodeID, claim: Int)
    case accept(NodeID, claim: Int)
    case copy(NodeID)
    /// A peer sees a state of the store that is newer than the saved disk copy.
    case hear(NodeID, of: NodeID)
    case comeBack(NodeID)
    case answer(NodeID, to: NodeID)
    /// Planted bug: the node adopts a version of another register.
    case learnOther(NodeID)
    /// Planted bug: the node copies a peer's promises and acceptances.
    case copyPeer(NodeID, from: NodeID)

    var description: String {
        switch self {
        case .start: "start"
        case .seal(let node, let epoch): "\(node) seals for epoch \(epoch)"
        case .merge(let node, let source): "\(node) merges what \(source) accepted"
        case .enter(let node, let epoch): "\(node) enters epoch \(epoch)"
        case .catchUp(let node, let claim): "\(node) learns that claim \(claim) is chosen"
        case .promise(let node, let claim): "\(node) promises the ballot of claim \(claim)"
        case .accept(let node, let claim): "\(node) accepts the proposal of claim \(claim)"
        case .copy(let node): "a copy of \(node)'s disk is made"
        case .hear(let node, let store): "\(node) sees a state newer than the copy of \(store)'s disk"
        case .comeBack(let node): "\(node) comes back with what is left of its disk"
        case .answer(let node, let other): "\(node) reports what it has seen of \(other)'s store"
        case .learnOther(let node): "\(node) adopts a version of another register"
        case .copyPeer(let node, let other): "\(node) copies what \(other) promised and accepted"
        }
    }
}
