import Crypto
import Formats
import Numbering

/// A browser's round trip to an identity provider.
///
/// The OpenID Connect state, nonce and code verifier are derived from the time and a secret in the browser's cookie, so
/// any node can handle the identity provider's response without storing anything.
public struct ProviderRoundTrip: Sendable {
    /// A random value that only the visitor's browser holds.
    let secret: String
    /// The URL on this registry that the identity provider redirects the browser to.
    let returnAddress: String

    /// The path that identity providers redirect browsers to. The path is the same on every node.
    public static let returnPath = "/login/company/return"

    /// The length of a time slot, in milliseconds. The identity provider's response is valid for one to two slots, and
    /// the browser's cookie lasts for one slot.
    public static let lifetime: UInt64 = 600_000

    public init(secret: String, returnAddress: String) {
        self.secret = secret
        self.returnAddress = returnAddress
    }

    /// Returns the time slots that are still valid, starting with the current one.
    func slots(at now: Timestamp) -> [UInt64] {
        let slot = now.millisecondsSinceEpoch / Self.lifetime
        return slot == 0 ? [slot] : [slot, slot - 1]
    }

    /// Returns the `state` value, which also identifies the carrier whose identity provider is being used.
    func state(_ ocn: OCN, _ slot: UInt64) -> String { "\(ocn)." + value("state", ocn, slot) }

    /// Returns the carrier that an OpenID Connect `state` value identifies, or `nil` if the value is malformed.
    static func ocn(ofState state: String) -> OCN? { OCN(state.prefix { $0 != "." }) }

    /// Derives a 43-character value, which is the length that RFC 7636 recommends for a code verifier.
    func value(_ purpose: String, _ ocn: OCN, _ slot: UInt64) -> String {
        URLSafeBase64.encode(SHA256.hash(data: Array("e164 provider \(purpose) \(ocn) \(slot) \(secret)".utf8)))
    }
}
