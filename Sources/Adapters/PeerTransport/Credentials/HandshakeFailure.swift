import FoundationEssentials
import NIOCore
import NIOSSL
import SwiftASN1
import X509

/// Explains why TLS failed, because the TLS library reports only "certificate verify failed".
enum HandshakeFailure {
    /// Whether the other end just closed the connection, as `e164 doctor` and other port checks do. A peer that rejects
    /// this node sends a TLS alert instead.
    static func isHangUp(_ error: any Error) -> Bool {
        guard case NIOSSLError.handshakeFailed(.sslError(let causes)) = error else { return false }
        return causes == [.eofDuringHandshake]
    }

    /// Describes a failed TLS handshake. The peer's certificate, if it presented one, is unverified and is used only
    /// for logging.
    static func describe(
        _ error: any Error,
        certificate: NIOSSLCertificate?,
        credentials: PeerCredentials,
        now: Date
    ) -> String {
        guard let error = error as? NIOSSLError, case .handshakeFailed = error else { return "\(error)" }
        guard let bytes = try? certificate?.toDERBytes(), let shown = try? Certificate(derEncoded: bytes) else {
            return "\(error)"
        }
        let who = PeerIdentity(shown)?.uri ?? shown.subject.description
        if let keys = credentials.memberKeys {
            return keys.admits(shown) ? "\(error)" : "the membership doesn't name the key in the certificate of \(who)"
        }
        let isOurs = credentials.authorities.contains { authority in
            shown.issuer == authority.subject && authority.publicKey.isValidSignature(shown.signature, for: shown)
        }
        if !isOurs { return "the certificate of \(who) was not issued by this cluster's CA" }
        if shown.notValidAfter < now { return "the certificate of \(who) has expired" }
        if shown.notValidBefore > now { return "the certificate of \(who) is not valid yet" }
        return "\(error)"
    }
}
