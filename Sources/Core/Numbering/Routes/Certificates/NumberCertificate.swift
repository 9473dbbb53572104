/// Proof of authority over one number (field `certificate`). The edge layer validates the certificate, and the core
/// only stores it.
///
/// Source: RFC 8226 and RFC 9060, section 7.
public struct NumberCertificate: Hashable, Sendable {
    /// The certificate chain in PEM format, starting with the leaf certificate.
    package var pemChain: String
    /// The 32-byte SHA-256 hash of the DER-encoded leaf certificate.
    package var fingerprint: [UInt8]
    /// The leaf certificate's serial number in lowercase hexadecimal.
    package var serialNumber: String
    /// The start of the leaf certificate's validity period.
    package var notBefore: Timestamp
    /// The end of the leaf certificate's validity period.
    package var notAfter: Timestamp

    package init(
        pemChain: String,
        fingerprint: [UInt8],
        serialNumber: String,
        notBefore: Timestamp,
        notAfter: Timestamp
    ) {
        self.pemChain = pemChain
        self.fingerprint = fingerprint
        self.serialNumber = serialNumber
        self.notBefore = notBefore
        self.notAfter = notAfter
    }

    /// The fingerprint in lowercase hexadecimal.
    package var fingerprintText: String {
        Hexadecimal.encode(fingerprint)
    }

    /// Returns the certificate's status at `now`, based on its validity period.
    package func status(at now: Timestamp) -> Status {
        now < notBefore ? .notYetValid : now <= notAfter ? .valid : .expired
    }

    /// A certificate's status based on its validity period. There is no revoked status, because a port or release
    /// removes the certificate from the number's record.
    public enum Status: String, CaseIterable, Sendable {
        case notYetValid = "not-yet-valid"
        case valid
        case expired
    }
}
