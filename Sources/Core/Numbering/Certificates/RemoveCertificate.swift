/// Permanently removes a carrier's certificate and adds it to the revocation list.
public struct RemoveCertificate: Sendable {
    public var context: CommandContext
    public var ocn: OCN

    public init(context: CommandContext, ocn: OCN) {
        self.context = context
        self.ocn = ocn
    }

    /// Decides the outcome from the certificate's current record and version (`nil` and 0 if it has no record).
    public func decide(current: CarrierCertificate?, version: UInt64) -> Decision<CarrierCertificate> {
        var digest = context.digest(of: .manageCertificates)
        digest.combine("remove")
        if let answer = context.replay(of: .manageCertificates, digest: digest, in: current) {
            return answer
        }
        if let denial = context.denial(of: .manageCertificates, resource: .init(ocn: ocn)) {
            return .refuse(denial)
        }
        guard var record = current else {
            return .refuse(.notFound)
        }
        if let refusal = record.removedAt.map({ .revoked(since: $0) }) ?? context.mismatch(with: version) {
            return .refuse(refusal)
        }
        context.sign(
            &record,
            operation: .manageCertificates,
            digest: digest,
            version: version,
            previous: current?.provenance
        )
        record.removedAt = record.provenance.time
        return .write(record)
    }
}
