/// Logic shared by the commands that claim an available number, such as allocation and reservation.
extension CommandContext {
    /// Returns the reason that a claim to a number fails regardless of the number's record, or `nil` if the outcome
    /// depends on the record.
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
        return claim.refusalByBlock(isNew: true) ?? mismatch(with: version, of: current?.provenance)
    }

    /// Returns the new record for an available number that is being claimed. The caller must still pass the record to
    /// `sign`.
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
