public import Numbering

/// Checks whether a certificate proves authority over a number. The node provides the implementation.
public protocol NumberCertificateChecking: Sendable {
    /// Checks a chain of certificates in PEM, the leaf first.
    ///
    /// - Throws: a `FieldError` of the field `certificate`, whose rule names its source. The text is not in it.
    func check(_ text: String, for number: TelephoneNumber, at now: Timestamp) throws(FieldError) -> CheckedCertificate

    /// The same for a certificate with authority over all numbers of a carrier.
    func check(_ text: String, for carrier: OCN, at now: Timestamp) throws(FieldError) -> NumberCertificate

    /// What a revocation list says of a certificate that was taken before; `nil` for one that can't be read.
    func revoked(
        _ certificate: NumberCertificate,
        since time: Timestamp,
        _ reason: RevokedCertificate.Reason
    ) -> RevokedCertificate?
}

/// An implementation that rejects every certificate.
public struct NoNumberCertificates: NumberCertificateChecking {
    public init() {}

    public func check(
        _ text: String,
        for number: TelephoneNumber,
        at now: Timestamp
    ) throws(FieldError) -> CheckedCertificate {
        throw Self.refusal
    }

    public func check(_ text: String, for carrier: OCN, at now: Timestamp) throws(FieldError) -> NumberCertificate {
        throw Self.refusal
    }

    public func revoked(
        _ certificate: NumberCertificate,
        since time: Timestamp,
        _ reason: RevokedCertificate.Reason
    ) -> RevokedCertificate? { nil }

    private static var refusal: FieldError {
        FieldError(field: NumberField.certificate.name, value: "", rule: "cannot be checked by this node")
    }
}
