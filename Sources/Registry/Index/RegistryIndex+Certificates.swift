import Numbering

/// The rows of numbers' certificates, by which those are found that a port, a release or a removal has ended:
///
///     "x" time fingerprint digits     a certificate that a number has, and when it ends by itself
///     "y" time fingerprint digits     one that a number had in an earlier version, whichever node wrote the next
///
/// The number may have the latter still, or again: its record says so. They are forgotten when their time is over
/// (`EndedCertificates.forget`).
extension RegistryIndex {
    private static let certificate = UInt8(ascii: "x")
    private static let pastCertificate = UInt8(ascii: "y")
    private static let fingerprintLength = 32

    /// The row prefix for numbers' former certificates.
    static let pastCertificates = [pastCertificate]

    /// Returns the lower bound for rows of certificates that expire at or after a time.
    static func pastCertificates(endingSince time: Timestamp) -> [UInt8] {
        [pastCertificate] + text(of: time.millisecondsSinceEpoch)
    }

    /// The row of a certificate that a number has; `nil` for one without a fingerprint.
    static func row(of certificate: NumberCertificate, _ number: TelephoneNumber) -> [UInt8]? {
        guard certificate.fingerprint.count == fingerprintLength else { return nil }
        let time = text(of: certificate.notAfter.millisecondsSinceEpoch)
        return [self.certificate] + time + certificate.fingerprint + number.digits.utf8
    }

    /// Returns the row that replaces a certificate's row when its version is superseded, or `nil` for other rows.
    static func pastCertificate(_ row: [UInt8]) -> [UInt8]? {
        row.first == certificate ? pastCertificates + row.dropFirst() : nil
    }

    /// The number and the fingerprint of the row of a certificate that a number had.
    static func readPastCertificate(_ row: [UInt8]) -> (number: TelephoneNumber, fingerprint: [UInt8])? {
        let head = 1 + timeLength
        let end = head + fingerprintLength
        guard row.first == pastCertificate, row.count > end, let number = TelephoneNumber(utf8: row[end...]) else {
            return nil
        }
        return (number, Array(row[head..<end]))
    }
}
