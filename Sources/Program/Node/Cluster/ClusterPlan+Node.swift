import Foundation
import Paxos
import PeerTransport
import Registry

/// What `create`, `add` and `join` write for each new node.
extension ClusterPlan.Node {
    package var peer: String { PeerAddress(host: host, port: peerPort).description }

    package func api(usesPlainHTTP: Bool) -> String {
        "\(usesPlainHTTP ? "http" : "https")://\(PeerAddress(host: host, port: apiPort))"
    }

    func apiSettings(usesPlainHTTP: Bool) -> NodeConfiguration.API {
        NodeConfiguration.API(
            host: listeningHost,
            port: apiPort,
            certificate: usesPlainHTTP ? nil : "node.pem",
            privateKey: usesPlainHTTP ? nil : "node.key"
        )
    }

    var peerSettings: NodeConfiguration.Peer {
        NodeConfiguration.Peer(
            host: listeningHost,
            port: peerPort,
            authority: "ca.pem",
            certificate: "node.pem",
            privateKey: "node.key"
        )
    }

    /// Creates the node's folder with its keys and certificates.
    func createFolder(
        _ folder: String,
        key: NodeKey = NodeKey(),
        issuedBy authority: ClusterAuthority,
        keyring: Keyring
    ) throws {
        let certificate = try authority.issueNodeCertificate(
            node: NodeID(UInt16(number)),
            hosts: certificateHosts,
            key: key,
            now: Date(),
            validity: ClusterFiles.certificateValidity
        )
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: false)
        try SecretFile.createPublic(authority.certificatePEM, at: folder + "/ca.pem")
        try SecretFile.createPublic(certificate.certificatePEM, at: folder + "/node.pem")
        try SecretFile.create(certificate.privateKeyPEM, at: folder + "/node.key")
        try CompanyKeyFile(in: folder).add(keyring)
    }
}
