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

    /// What the rows of all certificates begin with that numbers had.
    static let pastCertificates = [pastCertificate]

    /// What comes before the rows of those that end at that time or later.
    static func pastCertificates(endingSince time: Timestamp) -> [UInt8] {
        [pastCertificate] + text(of: time.millisecondsSinceEpoch)
    }

    /// The row of a certificate that a number has; `nil` for one without a fingerprint.
    static func row(of certificate: NumberCertificate, _ number: TelephoneNumber) -> [UInt8]? {
        guard certificate.fingerprint.count == fingerprintLength else { return nil }
        let time = text(of: certificate.notAfter.millisecondsSinceEpoch)
        return [self.certificate] + time + certificate.fingerprint + number.digits.utf8
    }

    /// What becomes of the row of a certificate when its version has had its time; `nil` for a row of something else.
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
