/// A certificate that is about to be stored in a number's record. The edge layer has already validated the certificate
/// chain.
public struct CheckedCertificate: Hashable, Sendable {
    public let certificate: NumberCertificate
    /// The telephone number that the certificate proves authority over.
    public let number: TelephoneNumber
    /// The OCNs from which the chain derives its authority, in ascending order. One of these carriers must hold the
    /// number.
    ///
    /// The value is `nil` if every certificate in the chain lists the number itself.
    public let carriers: [OCN]?

    public init(certificate: NumberCertificate, number: TelephoneNumber, carriers: [OCN]?) {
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
