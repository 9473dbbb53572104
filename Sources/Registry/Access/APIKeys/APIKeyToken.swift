import Crypto
import FoundationEssentials
import Numbering

/// The token that a program presents to use an API key: `e164_<id>_<secret>`.
///
/// The token's ID locates the API key's record, and the token's secret is 256 random bits in base 32. The secret is too
/// long to brute-force, so a single salted SHA-256 hash is enough to protect it; a slow password hash would only delay
/// every request. Verified tokens are not cached, because a cache lookup would also need one SHA-256 hash.
public struct APIKeyToken: Sendable {
    public let id: String
    private let secret: String

    static let prefix = "e164_"
    /// The maximum token length that is examined, in bytes.
    static let maximumLength = 200

    /// Creates a token with a random secret. The `id` must consist of 4 to 32 lowercase letters and digits.
    public init(id: String, identifiers: IdentifierSource) {
        self.id = id
        secret = Base32.encode(identifiers.bytes(32))
    }

    /// Parses a token, or returns `nil` if the text is malformed.
    public init?(_ text: Substring) {
        // A token is parsed on every request, so compare bytes rather than characters. A Unicode comparison costs more
        // than hashing the token.
        var text = text
        let parts: (id: String, secret: String)? = text.withUTF8 { bytes in
            guard bytes.count <= Self.maximumLength, bytes.starts(with: Self.prefix.utf8) else { return nil }
            let rest = bytes.dropFirst(Self.prefix.utf8.count)
            guard let bar = rest.firstIndex(of: UInt8(ascii: "_")) else { return nil }
            let (id, secret) = (rest[..<bar], rest[(bar + 1)...])
            guard (4...32).contains(id.count), !secret.isEmpty, !secret.contains(UInt8(ascii: "_")) else { return nil }
            return (String(decoding: id, as: UTF8.self), String(decoding: secret, as: UTF8.self))
        }
        guard let parts else { return nil }
        (id, secret) = parts
    }

    /// The complete token. The token is a secret, so show it only to the caller that created the API key.
    public var text: String { Self.prefix + id + "_" + secret }

    /// Returns the SHA-256 hash of the salt and the token's secret.
    public func hash(salt: [UInt8]) -> [UInt8] {
        Array(digest(salt: salt))
    }

    /// Checks in constant time whether the record was created from this token.
    func matches(_ record: APIKeyRecord) -> Bool {
        digest(salt: record.salt) == record.secretHash
    }

    private func digest(salt: [UInt8]) -> SHA256.Digest {
        var hasher = SHA256()
        salt.withUnsafeBytes { hasher.update(bufferPointer: $0) }
        var secret = secret
        secret.withUTF8 { hasher.update(bufferPointer: UnsafeRawBufferPointer($0)) }
        return hasher.finalize()
    }
}
