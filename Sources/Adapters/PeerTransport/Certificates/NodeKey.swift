import Crypto
import X509

/// A node's private key.
public struct NodeKey: Sendable {
    private let key: P256.Signing.PrivateKey

    /// Generates a key.
    public init() { key = P256.Signing.PrivateKey() }

    package init(pem: String) throws { key = try P256.Signing.PrivateKey(pemRepresentation: pem) }

    package var pem: String { key.pemRepresentation + "\n" }

    /// The name of the public key in a shared cluster's membership.
    package var fingerprint: String { publicKey.fingerprint }

    var publicKey: Certificate.PublicKey { Certificate.PublicKey(key.publicKey) }
}

extension Certificate.PublicKey {
    /// The SHA-256 hash of the key, in hexadecimal.
    var fingerprint: String {
        SHA256.hash(data: Array(subjectPublicKeyInfoBytes)).map {
            String($0 >> 4, radix: 16) + String($0 & 15, radix: 16)
        }
        .joined()
    }
}
