import Numbering

/// Checks whether a certificate proves authority over a number. The node provides the implementation.
package protocol NumberCertificateChecking: Sendable {
    /// Validates a PEM certificate chain that starts with the leaf.
    ///
    /// - Throws: A `FieldError` for the field `certificate`. The error's rule cites the standard that was violated. The
    ///   error does not include the submitted text.
    func check(_ text: String, for number: TelephoneNumber, at now: Timestamp) throws(FieldError) -> CheckedCertificate

    /// Checks a certificate that covers all of a carrier's numbers.
    func check(_ text: String, for carrier: OCN, at now: Timestamp) throws(FieldError) -> NumberCertificate

    /// Returns the revocation list entry for a previously accepted certificate, or `nil` if it is unreadable.
    func revoked(
        _ certificate: NumberCertificate,
        since time: Timestamp,
        _ reason: RevokedCertificate.Reason
    ) -> RevokedCertificate?
}

/// An implementation that rejects every certificate.
public struct NoNumberCertificates: NumberCertificateChecking {
    public init() {}

    package func check(
        _ text: String,
        for number: TelephoneNumber,
        at now: Timestamp
    ) throws(FieldError) -> CheckedCertificate {
        throw Self.refusal
    }

    package func check(_ text: String, for carrier: OCN, at now: Timestamp) throws(FieldError) -> NumberCertificate {
        throw Self.refusal
    }

    package func revoked(
        _ certificate: NumberCertificate,
        since time: Timestamp,
        _ reason: RevokedCertificate.Reason
    ) -> RevokedCertificate? { nil }

    private static var refusal: FieldError {
        FieldError(field: NumberField.certificate.name, value: "", rule: "cannot be checked by this node")
    }
}
