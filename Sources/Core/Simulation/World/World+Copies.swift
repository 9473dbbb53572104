import Paxos
import Replication

/// Starts new nodes from copies of their peers' stores, by the rules C1 to C4.
extension World {
    /// Gives an added node that has an empty store the disk of a voter that would send it, if there is one.
    mutating func copyStoreIfNew(_ node: Int) {
        let (id, store, own) = (nodes[node].id, nodes[node].store, nodes[node].disk.synced)
        guard nodes[node].bootstrap != nil, own.witness == .none, own.sealed == nil, !own.isQuarantined else { return }
        let sources = nodes.filter { source in
            guard let status = source.replica?.core.status, status.standing == .voting else { return false }
            return status.latest.member(id)?.isVoter == false && source.disk.visible.witnesses[store] == nil
        }
        guard !sources.isEmpty else { return }
        let source = operators.pick(sources)
        nodes[node].disk.restore(source.disk.visible.copied(from: source.id, store: source.store))
        copiedStores += 1
        record(.noted("copies the store of \(source.id)", id))
    }

    /// Returns the position after which a node serves its log to a peer. Checks that the peer has what is skipped (I19).
    mutating func start(of request: Effects.FeedRequest, at node: Int) -> UInt64 {
        let image = nodes[node].disk.visible
        guard let origin = image.origin, origin.node == request.from else { return request.range.after }
        let peer = nodes[index(of: origin.node)]
        for row in image.feed where row.sequence <= origin.through && !peer.isAmnesiac {
            guard peer.disk.synced.registers[row.key]?.accepted.ballot ?? .zero < row.ballot else { continue }
            violate(Violation("I19", key: row.key, "\(peer.id) is not sent \(row.ballot), which it lacks"))
        }
        return max(request.range.after, origin.through)
    }
}
