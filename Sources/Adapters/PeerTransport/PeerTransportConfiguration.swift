public import Paxos
public import Replication

/// This node's identity, and the addresses of its peers.
public struct PeerTransportConfiguration: Sendable {
    /// The cluster ID, which has 1 to 64 letters, digits and hyphens and is the same on every node.
    public var clusterID: String
    /// The epoch of the membership that `peers` belong to. An unknown node from an earlier epoch is not allowed to
    /// connect.
    public var epoch: UInt32
    public var node: NodeID
    public var store: StoreID
    public var listenAddress: PeerAddress
    /// Every other member.
    public var peers: [NodeID: PeerAddress]
    public var credentials: PeerCredentialFiles
    public var limits: PeerLimits
    /// The program that this node announces to its peers.
    public var program: PeerProgram?
    /// The keys of `peers`, if the cluster is shared.
    package var memberKeys: MemberKeys?

    public init(
        clusterID: String,
        epoch: UInt32,
        node: NodeID,
        store: StoreID,
        listenAddress: PeerAddress,
        peers: [NodeID: PeerAddress],
        credentials: PeerCredentialFiles,
        limits: PeerLimits = PeerLimits(),
        program: PeerProgram? = nil
    ) {
        precondition(peers[node] == nil, "a node is not its own peer")
        self.clusterID = clusterID
        self.epoch = epoch
        self.node = node
        self.store = store
        self.listenAddress = listenAddress
        self.peers = peers
        self.credentials = credentials
        self.limits = limits
        self.program = program
    }

    var identity: PeerIdentity { PeerIdentity(clusterID: clusterID, node: node) }

    func hello(to peer: NodeID) -> Hello {
        Hello(clusterID: clusterID, epoch: epoch, node: node, store: store, addressee: peer, program: program)
    }
}

/// Paths of the PEM files that a node authenticates with.
public struct PeerCredentialFiles: Hashable, Sendable {
    /// The path of the cluster's CA certificate. The file contains several certificates while the CA is being replaced.
    public var authority: String
    /// The node's certificate, followed by any intermediate certificates.
    public var certificate: String
    public var privateKey: String

    public init(authority: String, certificate: String, privateKey: String) {
        self.authority = authority
        self.certificate = certificate
        self.privateKey = privateKey
    }

    /// Reads the certificate and key files, and throws if they are not valid for the given node.
    public func check(clusterID: String, node: NodeID) throws {
        _ = try PeerCredentials(self, identity: PeerIdentity(clusterID: clusterID, node: node))
    }
}
