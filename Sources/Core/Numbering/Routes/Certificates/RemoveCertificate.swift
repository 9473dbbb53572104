/// Permanently removes a carrier's certificate and adds it to the revocation list.
package struct RemoveCertificate: Sendable {
    package var context: CommandContext
    package var ocn: OCN

    package init(context: CommandContext, ocn: OCN) {
        self.context = context
        self.ocn = ocn
    }

    /// Decides the outcome from the certificate's current record and version (`nil` and 0 if it has no record).
    package func decide(current: CarrierCertificate?, version: UInt64) -> Decision<CarrierCertificate> {
        var digest = context.digest(of: .manageCertificates)
        digest.combine("remove")
        return context.decideOnce(.manageCertificates, digest, in: current, version: version) { () throws(Refusal) in
            try context.require(.manageCertificates, on: .init(ocn: ocn))
            guard var record = current else {
                throw .notFound
            }
            try refuse(record.removedAt.map { .revoked(since: $0) } ?? context.mismatch(with: version))
            record.removedAt = context.time(after: record)
            return .write(record)
        }
    }
}
