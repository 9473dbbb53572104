import Numbering

/// Index rows for numbers' certificates, used to find those that a port, a release or a removal has ended.
///
/// A number may still have the certificate in a `pastCertificate` row, or may have gotten it back, so check the
/// number's record. `EndedCertificates.forget` deletes those rows after their certificates expire.
extension RegistryIndex {
    private static let fingerprintLength = 32

    /// The row prefix for numbers' former certificates.
    static let pastCertificates = IndexPrefix.pastCertificate.bytes

    /// Returns the lower bound for rows of certificates that expire at or after the given time.
    static func pastCertificates(endingSince time: Timestamp) -> [UInt8] {
        pastCertificates + text(of: time.millisecondsSinceEpoch)
    }

    /// Returns the prefix of the rows of all numbers that once had a certificate, or `nil` if the certificate has no
    /// valid fingerprint.
    static func pastCertificates(like certificate: NumberCertificate) -> [UInt8]? {
        guard certificate.fingerprint.count == fingerprintLength else { return nil }
        return pastCertificates(endingSince: certificate.notAfter) + certificate.fingerprint
    }

    /// Returns the row for a number's current certificate, or `nil` if the certificate has no valid fingerprint.
    static func row(of certificate: NumberCertificate, _ number: TelephoneNumber) -> [UInt8]? {
        guard certificate.fingerprint.count == fingerprintLength else { return nil }
        let time = text(of: certificate.notAfter.millisecondsSinceEpoch)
        return IndexPrefix.certificate.bytes + time + certificate.fingerprint + number.digits.utf8
    }

    /// Returns the row that replaces a certificate's row when its version is superseded, or `nil` for other rows.
    static func pastCertificate(_ row: [UInt8]) -> [UInt8]? {
        IndexPrefix(of: row) == .certificate ? pastCertificates + row.dropFirst() : nil
    }

    /// Parses the number and fingerprint from a past certificate's row.
    static func readPastCertificate(_ row: [UInt8]) -> (number: TelephoneNumber, fingerprint: [UInt8])? {
        let head = 1 + timeLength
        let end = head + fingerprintLength
        guard row.starts(with: pastCertificates), row.count > end, let number = TelephoneNumber(utf8: row[end...])
        else {
            return nil
        }
        return (number, Array(row[head..<end]))
    }
}
