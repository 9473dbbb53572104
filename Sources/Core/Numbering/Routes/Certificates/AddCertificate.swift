/// Adds a certificate that a carrier uses to sign calls. The certificate has already been validated by the edge layer.
package struct AddCertificate: Sendable {
    package var context: CommandContext
    package var ocn: OCN
    package var certificate: NumberCertificate

    package init(context: CommandContext, ocn: OCN, certificate: NumberCertificate) {
        self.context = context
        self.ocn = ocn
        self.certificate = certificate
    }

    /// Decides the outcome from the certificate's current record and version (`nil` and 0 if it has no record).
    package func decide(current: CarrierCertificate?, version: UInt64) -> Decision<CarrierCertificate> {
        var digest = context.digest(of: .manageCertificates)
        digest.combine("add")
        return context.decideOnce(.manageCertificates, digest, in: current, version: version) { () throws(Refusal) in
            try context.require(.manageCertificates, on: .init(ocn: ocn))
            try refuse(context.mismatch(with: version))
            if let current {
                // Revocation is permanent; only a temporary certificate hold can be lifted. Source: RFC 5280, section
                // 5.3.1.
                return current.removedAt.map { .refuse(.revoked(since: $0)) } ?? .repeated(current)
            }
            let record = CarrierCertificate(
                ocn: ocn,
                certificate: certificate,
                provenance: context.provenance(of: .manageCertificates, after: nil)
            )
            return .write(record)
        }
    }
}
