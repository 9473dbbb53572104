import Foundation

/// A webhook's signing secret: `whsec_` followed by 32 random bytes in base 64.
///
/// Source: Standard Webhooks, "Signature scheme".
public struct HookSecret: Hashable, Sendable {
    public let bytes: [UInt8]

    /// The complete secret. Show the secret only to the caller that created the webhook.
    public var text: String { "whsec_" + Data(bytes).base64EncodedString() }
}
