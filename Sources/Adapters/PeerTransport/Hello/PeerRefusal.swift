import NIOHTTP1
import Paxos
import Replication

/// The reason that a peer's connection handshake was rejected. Every case maps to one HTTP status and one stable code.
package enum PeerRefusal: Error, Hashable, Sendable {
    /// The request has an unknown method or path. The response status is 404.
    case notFound
    /// A handshake header is missing, duplicated or malformed. The response status is 400.
    case malformedHello(header: String)
    /// The sender uses a different protocol version. The response status is 400.
    case wrongProtocol
    /// The sender belongs to another cluster. The response status is 403.
    case wrongCluster
    /// The sender's membership epoch differs from `current` (rule 13). The response status is 409.
    case wrongEpoch(current: UInt32)
    /// The sender is not a member of this epoch, or claims to be the receiver itself. The response status is 403.
    case notAPeer
    /// The sender was removed from the cluster, whose latest membership is given. The response status is 403.
    case removed(NodeID, from: Membership)
    /// The handshake is addressed to another node, which indicates that an address is misconfigured. The response
    /// status is 421.
    case wrongAddressee
    /// The certificate belongs to another node, or to no node at all. The response status is 403.
    case wrongCertificate(identity: PeerIdentity?)
    /// The node presented a different store ID than before (rule 12), so its disk was lost or copied. The response
    /// status is 409.
    case foreignStore
    /// The sender, which runs at this address, is a second process with a member's store (rule 17). The response status
    /// is 409.
    case clone(PeerAddress)
    /// The sender runs a release that can't read the receiver's data, for the given reason. The response status is 409.
    case tooOld(String)
    /// The receiver doesn't offer a copy of its store, for the given reason. The response status is 409.
    case noCopy(String)
    /// The receiver is shutting down. The response status is 503.
    case stopping

    package var status: HTTPResponseStatus {
        switch self {
        case .notFound: .notFound
        case .malformedHello, .wrongProtocol: .badRequest
        case .wrongCluster, .notAPeer, .removed, .wrongCertificate: .forbidden
        case .wrongEpoch, .foreignStore, .clone, .tooOld, .noCopy: .conflict
        case .wrongAddressee: .misdirectedRequest
        case .stopping: .serviceUnavailable
        }
    }

    package var code: String {
        switch self {
        case .notFound: "not-found"
        case .malformedHello: "malformed-hello"
        case .wrongProtocol: "wrong-protocol"
        case .wrongCluster: "wrong-cluster"
        case .wrongEpoch: "wrong-epoch"
        case .notAPeer: "not-a-peer"
        case .removed: "removed"
        case .wrongAddressee: "wrong-addressee"
        case .wrongCertificate: "wrong-certificate"
        case .foreignStore: "foreign-store"
        case .clone: "clone"
        case .tooOld: "too-old"
        case .noCopy: "no-copy"
        case .stopping: "stopping"
        }
    }

    package var detail: String {
        switch self {
        case .notFound: "This port serves only the nodes of its cluster."
        case .malformedHello(let header): "The header \(header) is missing, duplicated or malformed."
        case .wrongProtocol: "This node uses version \(PeerProtocol.version) of the peer protocol."
        case .wrongCluster: "This node belongs to another cluster."
        case .wrongEpoch(let current): "This node is in epoch \(current)."
        case .notAPeer: "The sender is not a peer of this node."
        case .removed(let node, _):
            "Node \(node.rawValue) was removed from the cluster and can never rejoin. Stop it and delete its data."
        case .wrongAddressee: "The connection is addressed to another node."
        case .wrongCertificate(let identity?): "The certificate belongs to \(identity)."
        case .wrongCertificate(nil): "The certificate does not identify a node."
        case .foreignStore: "The sender previously connected with a different store ID."
        case .clone:
            "The sender is a clone: another process runs the same store at the node's address. Stop and delete the copy."
        case .tooOld(let reason), .noCopy(let reason): reason
        case .stopping: "This node is shutting down."
        }
    }
}
