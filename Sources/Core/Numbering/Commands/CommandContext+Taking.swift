/// Logic shared by the commands that take an available number.
extension CommandContext {
    /// Returns the reason a claim fails regardless of the number's record, or `nil` if the record decides.
    func refusalWithoutRecord(of operation: Operation, claim: NumberClaim) -> Refusal? {
        denial(of: operation, resource: .init(ocn: claim.ocn, number: claim.number)) ?? claim.refusal
    }

    /// Returns the reason the number's record, block or version prevents the claim, if any.
    func refusalOfTaking(
        _ current: NumberRecord?,
        by operation: Operation,
        claim: NumberClaim,
        version: UInt64
    ) -> Refusal? {
        if let current, LifeCycle.move(of: operation, from: current.effectiveState(at: now), isHeld: false) == nil {
            return current.refusalOfTaking(at: now)
        }
        return claim.refusalByBlock ?? mismatch(with: version, of: current?.provenance)
    }

    /// Returns the unsigned new record for a number that was available.
    func taken(
        by operation: Operation,
        claim: NumberClaim,
        after current: NumberRecord?,
        state: NumberState,
        id: Identifier,
        gusi: Identifier
    ) -> NumberRecord {
        let provenance = provenance(of: operation, after: current?.provenance)
        var record = NumberRecord(
            id: id,
            number: claim.number,
            gusi: gusi,
            state: state,
            ocn: claim.ocn,
            createdAt: provenance.time,
            provenance: provenance,
            requests: current?.requests ?? RequestRing()
        )
        record.originalOCN = claim.facts.blockHolder ?? current?.originalOCN ?? claim.ocn
        return record
    }
}
