import Logging
import Node
import Paxos
import PeerTransport
import Replication
import Storage

/// Offers a copy of this node's store to the cluster's learners.
struct LearnerOffer: StoreOffer {
    let store: Store
    let replica: ReplicaDriver
    let logger: Logger

    func refusal(for node: NodeID, store: StoreID, program: PeerProgram?) -> String? {
        let status = replica.status
        guard let member = status.latest.member(node), member.store == store, !member.isVoter else {
            return "Node \(node.rawValue) is not known as a non-voting member."
        }
        guard status.standing == .voting, !status.isRemoved else { return "The peer is starting, or no longer votes." }
        // The index has private data in plain text, and sealing may begin at any moment.
        guard member.owner?.company == status.latest.member(status.node)?.owner?.company else {
            return "The peer belongs to another company."
        }
        guard self.store.damage == nil else { return "The peer's store is damaged." }
        // Another version may not be able to read these files.
        guard program?.version == NodeService.version else { return "The peer runs version \(NodeService.version)." }
        return nil
    }

    func open(for node: NodeID) throws -> () throws -> [UInt8] {
        let checkpoint = try store.checkpoint()
        logger.notice("sending the store to a new node", metadata: ["peer.id": "\(node)"])
        return checkpoint.read
    }
}
