import Crypto
import FoundationEssentials

/// Signs webhook events. The signature lets a receiver verify that an event came from the registry and was not
/// modified.
///
/// Source: Standard Webhooks, "Signature scheme": HMAC-SHA256 of the ID, timestamp and body.
public enum WebhookSignature {
    /// Returns the `webhook-signature` header value: one signature per secret, separated by spaces.
    ///
    /// `time` is the time of sending, in seconds since 1970.
    public static func make(id: String, time: UInt64, body: String, secrets: [[UInt8]]) -> String {
        let signed = Array("\(id).\(time).\(body)".utf8)
        return secrets.map { secret in
            let code = HMAC<SHA256>.authenticationCode(for: signed, using: SymmetricKey(data: secret))
            return "v1," + Data(code).base64EncodedString()
        }.joined(separator: " ")
    }
}
