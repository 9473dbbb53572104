/// Adds a certificate that a carrier uses to sign calls. The certificate has already been validated by the edge layer.
public struct AddCertificate: Sendable {
    public var context: CommandContext
    public var ocn: OCN
    public var certificate: NumberCertificate

    public init(context: CommandContext, ocn: OCN, certificate: NumberCertificate) {
        self.context = context
        self.ocn = ocn
        self.certificate = certificate
    }

    /// Decides the outcome from the certificate's current record and version (`nil` and 0 if it has no record).
    public func decide(current: CarrierCertificate?, version: UInt64) -> Decision<CarrierCertificate> {
        var digest = context.digest(of: .manageCertificates)
        digest.combine("add")
        if let answer = context.replay(of: .manageCertificates, digest: digest, in: current) {
            return answer
        }
        if let denial = context.denial(of: .manageCertificates, resource: .init(ocn: ocn)) {
            return .refuse(denial)
        }
        if let refusal = context.mismatch(with: version) {
            return .refuse(refusal)
        }
        if let current {
            // Revocation is permanent; only a temporary certificate hold can be lifted. Source: RFC 5280, section
            // 5.3.1.
            return current.removedAt.map { .refuse(.revoked(since: $0)) } ?? .repeated(current)
        }
        var record = CarrierCertificate(
            ocn: ocn,
            certificate: certificate,
            provenance: context.provenance(of: .manageCertificates, after: nil)
        )
        context.sign(&record, operation: .manageCertificates, digest: digest, version: version, previous: nil)
        return .write(record)
    }
}
