import Crypto
import Numbering

/// A member company's private X25519 key. It is never replicated.
package struct CompanyKey: Sendable, CustomStringConvertible {
    package let publicKey: CompanyPublicKey
    private let key: Curve25519.KeyAgreement.PrivateKey

    package init?(bytes: [UInt8]) {
        guard let key = try? Curve25519.KeyAgreement.PrivateKey(rawRepresentation: bytes),
            let publicKey = CompanyPublicKey(key.publicKey.rawRepresentation)
        else { return nil }
        (self.key, self.publicKey) = (key, publicKey)
    }

    package static func make(identifiers: IdentifierSource = .system) -> Self {
        guard let key = Self(bytes: identifiers.bytes(CompanyPublicKey.byteCount)) else {
            preconditionFailure("any 32 bytes are a key")
        }
        return key
    }

    package var bytes: [UInt8] { Array(key.rawRepresentation) }

    /// Only the name, so that the key can't reach a log.
    package var description: String { publicKey.name.description }

    func secret(sharedWith other: CompanyPublicKey) -> SharedSecret? {
        try? key.sharedSecretFromKeyAgreement(with: .init(rawRepresentation: other.bytes))
    }
}
