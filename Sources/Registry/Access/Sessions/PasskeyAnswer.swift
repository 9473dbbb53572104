import Crypto
import CryptoExtras
import Formats
import Numbering

/// The response that a browser sends after a device has created a passkey or signed with one.
///
/// Source: W3C, Web Authentication Level 2, sections 5.8.1, 6.1 and 7.
public struct PasskeyAnswer: Sendable {
    /// The passkey's ID.
    public var id: [UInt8]
    /// The client data: the browser's JSON description of the request that it received.
    public var clientData: [UInt8]
    /// The authenticator data that the device produced.
    public var deviceData: [UInt8]
    /// The signature over the client data and the authenticator data. The signature is empty for a registration, which
    /// has no attestation.
    public var signature: [UInt8]

    public init(id: [UInt8], clientData: [UInt8], deviceData: [UInt8], signature: [UInt8]) {
        self.id = id
        self.clientData = clientData
        self.deviceData = deviceData
        self.signature = signature
    }

    enum Purpose: String {
        case making = "webauthn.create"
        case signing = "webauthn.get"
    }

    private enum Flag {
        static let personIsPresent: UInt8 = 1 << 0
        /// The device verified the user by fingerprint, face or PIN.
        static let personIsVerified: UInt8 = 1 << 2
        static let hasNewKey: UInt8 = 1 << 6
    }

    /// Whether the passkey response answers the expected challenge, came from a page on `domain` or one of its
    /// subdomains, and was created for `domain`.
    func isGood(for purpose: Purpose, domain: String, challenge: (String) -> Bool, isVerified: Bool) -> Bool {
        guard let data = try? JSONValue(parsing: clientData), data["type"]?.string == purpose.rawValue,
            data["crossOrigin"]?.bool != true, let shown = data["challenge"]?.string, challenge(shown),
            let host = data["origin"]?.string.flatMap(Self.host), Passkey.domain(domain, covers: host),
            deviceData.count >= 37, deviceData.prefix(32).elementsEqual(SHA256.hash(data: Array(domain.utf8)))
        else { return false }
        let wanted = Flag.personIsPresent | (isVerified ? Flag.personIsVerified : 0)
        return deviceData[32] & wanted == wanted
    }

    /// Whether the device created a passkey with this ID. In the authenticator data, the ID follows the flags, the
    /// counter and the device model.
    var hasOwnID: Bool {
        guard deviceData.count >= 55, deviceData[32] & Flag.hasNewKey != 0 else { return false }
        let count = Int(deviceData[53]) << 8 | Int(deviceData[54])
        return (1...1_023).contains(count) && deviceData.dropFirst(55).prefix(count).elementsEqual(id)
    }

    /// Whether the passkey produced the signature.
    func isSigned(by passkey: Passkey) -> Bool {
        let signed = deviceData + SHA256.hash(data: clientData)
        if let key = try? P256.Signing.PublicKey(derRepresentation: passkey.publicKey) {
            guard let signature = try? P256.Signing.ECDSASignature(derRepresentation: signature) else { return false }
            return key.isValidSignature(signature, for: signed)
        }
        guard let key = try? _RSA.Signing.PublicKey(derRepresentation: passkey.publicKey) else { return false }
        let signature = _RSA.Signing.RSASignature(rawRepresentation: signature)
        return key.isValidSignature(signature, for: SHA256.hash(data: signed), padding: .insecurePKCS1v1_5)
    }

    /// Whether a public key is of a supported type, which is P-256 or RSA.
    static func isKnown(publicKey: [UInt8]) -> Bool {
        (try? P256.Signing.PublicKey(derRepresentation: publicKey)) != nil
            || (try? _RSA.Signing.PublicKey(derRepresentation: publicKey)) != nil
    }

    /// Returns the host of an origin on which browsers allow passkeys, which requires HTTPS or `localhost`.
    private static func host(_ origin: String) -> String? {
        let isSecure = origin.hasPrefix("https://")
        guard isSecure || origin.hasPrefix("http://") else { return nil }
        let host = origin.dropFirst(isSecure ? 8 : 7).prefix { $0 != ":" && $0 != "/" }
        return isSecure || Passkey.domain("localhost", covers: String(host)) ? String(host) : nil
    }
}

/// The challenge that a device signs. The challenge is derived from the visitor's secret, so every node can compute it.
/// The challenge also depends on the time, so an old response is rejected.
public enum PasskeyChallenge {
    private static let lifetime: UInt64 = 300_000

    /// Creates a challenge in unpadded URL-safe base 64, the form in which browsers echo it.
    public static func make(_ secret: String, at now: Timestamp) -> String {
        make(secret, slot: now.millisecondsSinceEpoch / lifetime)
    }

    /// Whether a challenge is valid. Challenges last five to ten minutes.
    static func isRight(_ shown: String, _ secret: String, at now: Timestamp) -> Bool {
        let slot = now.millisecondsSinceEpoch / lifetime
        return shown == make(secret, slot: slot) || slot > 0 && shown == make(secret, slot: slot - 1)
    }

    private static func make(_ secret: String, slot: UInt64) -> String {
        URLSafeBase64.encode(Array(SHA256.hash(data: Array("e164 passkey \(slot) \(secret)".utf8))))
    }
}
