/// A cryptographic key on a user's device. The user logs in with the passkey alone or in addition to a password.
///
/// The private key never leaves the device, so this record contains no secrets. Source: W3C, Web Authentication Level
/// 2.
package struct Passkey: Hashable, Sendable {
    /// The credential ID assigned by the device, 1 to 1,023 bytes.
    package var id: [UInt8]
    /// The public key, as a DER-encoded SubjectPublicKeyInfo.
    package var publicKey: [UInt8]
    /// The domain for which the passkey is valid, including its subdomains.
    package var domain: String
    /// The name that the user gave the passkey, 1 to 100 characters.
    package var name: String
    package var createdAt: Timestamp

    /// The maximum number of passkeys per user.
    package static let limit = 10

    package init(id: [UInt8], publicKey: [UInt8], domain: String, name: String, createdAt: Timestamp) {
        self.id = id
        self.publicKey = publicKey
        self.domain = domain
        self.name = name
        self.createdAt = createdAt
    }

    /// Whether a browser lets a page on `host` use the passkeys of `domain`.
    package static func domain(_ domain: String, covers host: String) -> Bool {
        host == domain || host.hasSuffix("." + domain)
    }
}
