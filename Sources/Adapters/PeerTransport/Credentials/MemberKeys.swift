import NIOCore
import NIOSSL
import Paxos
import Replication
import SwiftASN1
import X509

/// The public keys that the membership of a shared cluster names.
///
/// They take the place of the CA. Each company then issues its own certificates, and no CA can pose as a node or let a
/// node's certificate expire.
package struct MemberKeys: Sendable {
    private let keys: [NodeID: String]

    /// Returns `nil` unless the cluster is shared.
    package init?(_ membership: Membership) {
        guard membership.isShared else { return nil }
        keys = membership.everybody.reduce(into: [:]) { $0[$1.node] = $1.owner?.key }
    }

    /// Whether a certificate has the key of the node that it names. TLS proves that the peer has the private key.
    func admits(_ certificate: Certificate) -> Bool {
        PeerIdentity(certificate).flatMap { keys[$0.node] } == certificate.publicKey.fingerprint
    }

    func verify(_ chain: [NIOSSLCertificate], _ promise: EventLoopPromise<NIOSSLVerificationResult>) {
        let leaf = chain.first.flatMap { try? Certificate(derEncoded: $0.toDERBytes()) }
        promise.succeed(leaf.map(admits) == true ? .certificateVerified : .failed)
    }
}
