/// A certificate that is about to be stored in a number's record. The edge layer has already validated the certificate
/// chain.
package struct CheckedCertificate: Hashable, Sendable {
    package let certificate: NumberCertificate
    /// The telephone number that the certificate proves authority over.
    package let number: TelephoneNumber
    /// The OCNs from which the chain derives its authority, in ascending order. One of these carriers must hold the
    /// number.
    ///
    /// The value is `nil` if every certificate in the chain lists the number itself.
    package let carriers: [OCN]?

    package init(certificate: NumberCertificate, number: TelephoneNumber, carriers: [OCN]?) {
        self.certificate = certificate
        self.number = number
        self.carriers = carriers
    }

    /// Returns the reason that the certificate is not valid for the number in `record`, or `nil` if it is valid.
    func refusal(by record: NumberRecord) -> Refusal? {
        guard number == record.number else {
            return .invalid(NumberField.certificate.name, "", "must be for \(record.number)")
        }
        guard let carriers, !(record.ocn.map(carriers.contains) ?? false) else {
            return nil
        }
        let names = carriers.map(\.description).joined(separator: ", ")
        return .invalid(
            NumberField.certificate.name,
            "",
            "must be issued for the number's carrier, not for \(names) (RFC 9060, section 4.1)"
        )
    }
}
