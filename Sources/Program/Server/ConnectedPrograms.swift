import Node
import Numbering
import Paxos
import PeerTransport
import Registry
import Replication

/// Tells each peer's program from the peer's handshake.
struct ConnectedPrograms: NodePrograms {
    static let own = NodeProgram(version: NodeService.version, level: .current)

    let peers: PeerTransport
    let admission: PeerAdmission
    let replica: ReplicaDriver

    var own: NodeProgram { Self.own }

    var publicKey: String? { peers.certificate.key }
    var authorityKey: [UInt8]? { peers.issuerKey }

    func program(of peer: NodeID) -> NodeProgram? {
        guard let session = peers.status.first(where: { $0.node == peer }), session.isSessionUp else {
            return admission.refusedProgram(of: peer)
        }
        if let announced = session.program { return NodeProgram(announced) }
        // The first two releases announce nothing, but only the second reports its clock in its heartbeats. A few
        // heartbeats may have to arrive before the clock is known.
        let status = replica.status
        guard status.reachablePeers.contains(peer), !status.clocks.isEmpty else { return nil }
        if status.clocks[peer] != nil { return NodeProgram(level: .second) }
        return session.sessionAge < .seconds(1) ? nil : NodeProgram(level: .first)
    }
}
