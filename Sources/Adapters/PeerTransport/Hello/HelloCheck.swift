import Paxos
import Replication

/// Validates a hello, except for its store, which `SessionTable` checks.
package struct HelloCheck: Sendable {
    package let clusterID: String
    package let node: NodeID
    /// The latest epoch whose membership this node knows.
    package let epoch: @Sendable () -> UInt32
    /// Whether a node belongs to that membership or to another one that this node still communicates with.
    package let isPeer: @Sendable (NodeID) -> Bool

    package init(
        clusterID: String,
        node: NodeID,
        epoch: @escaping @Sendable () -> UInt32,
        isPeer: @escaping @Sendable (NodeID) -> Bool
    ) {
        self.clusterID = clusterID
        self.node = node
        self.epoch = epoch
        self.isPeer = isPeer
    }

    /// The identity comes from the sender's certificate, which TLS has verified against the CA.
    package func check(_ hello: Hello, certificate identity: PeerIdentity?) throws(PeerRefusal) {
        guard hello.clusterID == clusterID else { throw .wrongCluster }
        // Check the certificate before revealing anything that only members may know, such as the epoch.
        guard let identity, identity == PeerIdentity(clusterID: clusterID, node: hello.node) else {
            throw .wrongCertificate(identity: identity)
        }
        guard hello.addressee == node else { throw .wrongAddressee }
        guard hello.node != node else { throw .notAPeer }
        guard !isPeer(hello.node) else { return }
        // An unknown node with a cluster certificate may belong to another epoch. A node from a later epoch will
        // announce that epoch. A node from an earlier epoch is told the current epoch.
        let epoch = epoch()
        guard hello.epoch >= epoch else { throw .wrongEpoch(current: epoch) }
        guard hello.epoch > epoch else { throw .notAPeer }
    }
}
