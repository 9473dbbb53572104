import Crypto
import Numbering

/// The token of a logged-in user: `e164s_<id>_<secret>`.
///
/// The token's ID locates the session's record, and the token's secret is 256 random bits in base 32. Only the SHA-256
/// of the whole token is stored.
public struct SessionToken: Sendable {
    public let id: Identifier
    /// The complete token. The token is a secret, so show it only to the user who logged in.
    public let text: String

    static let prefix = "e164s_"

    init(id: Identifier, identifiers: IdentifierSource) {
        self.id = id
        text = Self.prefix + id.base32.lowercased() + "_" + Base32.encode(identifiers.bytes(32))
    }

    /// Parses a token, or returns `nil` if the text is malformed.
    init?(_ text: Substring) {
        let parts = text.split(separator: "_", omittingEmptySubsequences: false)
        guard Self.isToken(text), text.utf8.count <= APIKeyToken.maximumLength, parts.count == 3,
            parts[2].utf8.count == 52, let id = Identifier(base32: parts[1])
        else { return nil }
        self.id = id
        self.text = String(text)
    }

    /// Whether the text has the prefix of a session token rather than that of an API key.
    public static func isToken(_ text: Substring) -> Bool {
        text.utf8.starts(with: prefix.utf8)
    }

    /// What a token can be used for. A token for an intermediate login step is stored under a different hash, so no
    /// node accepts that token for any other purpose.
    enum Purpose {
        case session
        /// The password was correct, and a passkey is required next.
        case passkey
        /// A program can obtain a session by presenting the verifier that this challenge was derived from.
        case program(challenge: String)

        fileprivate var prefix: String {
            switch self {
            case .session: ""
            case .passkey: "passkey "
            case .program(let challenge): "program \(challenge) "
            }
        }
    }

    func hash(for purpose: Purpose) -> [UInt8] { Array(SHA256.hash(data: Array((purpose.prefix + text).utf8))) }

    /// Checks in constant time whether the record was created from this token.
    func matches(_ record: SessionRecord, for purpose: Purpose = .session) -> Bool {
        SymmetricKey(data: hash(for: purpose)) == SymmetricKey(data: record.tokenHash)
    }
}

extension SessionToken: CustomStringConvertible, CustomReflectable {
    /// The token with its secret omitted.
    public var description: String { Self.prefix + id.base32.lowercased() + "_..." }

    public var customMirror: Mirror { Mirror(self, children: []) }
}
