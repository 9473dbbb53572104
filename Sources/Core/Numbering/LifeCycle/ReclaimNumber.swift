/// Returns an aging number to the carrier that released it.
///
/// Data that the release removed is not restored. The holder must set the PIN, password, certificate and reachability
/// again. Source: FCC 18-177; rule S4 of `docs/concepts/RULES.md`.
public struct ReclaimNumber: Sendable {
    public var context: CommandContext
    /// The number and the carrier that is reclaiming it. The current holder of the number's block does not matter.
    public var claim: NumberClaim

    public init(context: CommandContext, claim: NumberClaim) {
        self.context = context
        self.claim = claim
    }

    /// Decides the outcome from the number's current record and version (`nil` and 0 if it has no record).
    public func decide(current: NumberRecord?, version: UInt64) -> Decision<NumberRecord> {
        var digest = context.digest(of: .reclaimNumber)
        digest.combine(claim.ocn?.description)
        return context.decide(.reclaimNumber, digest: digest, current: current, version: version) {
            (current, _) throws(Refusal) in
            guard let ocn = claim.ocn, current.ocn == ocn else {
                throw .aging(until: current.stateUntil ?? .latest)
            }
            if let refusal = claim.refusal(isNew: false) {
                throw refusal
            }
            var record = current
            record.stateUntil = nil
            return record
        }
    }
}
