/// Puts an available number into administrative use by a carrier (for testing, for example) or by the registry.
///
/// `ReleaseNumber` ends this use. Source: 47 CFR 52.15(f)(1)(i).
package struct SetAdministrative: Sendable {
    package var context: CommandContext
    /// The number and the carrier that uses it. The carrier is `nil` when the registry itself uses the number.
    package var claim: NumberClaim
    /// The record's ID and GUSI.
    package var id: Identifier
    package var gusi: Identifier

    package init(context: CommandContext, claim: NumberClaim, id: Identifier, gusi: Identifier) {
        self.context = context
        self.claim = claim
        self.id = id
        self.gusi = gusi
    }

    /// Decides the outcome from the number's current record and version (`nil` and 0 if it has no record).
    package func decide(current: NumberRecord?, version: UInt64) -> Decision<NumberRecord> {
        var digest = context.digest(of: .setAdministrative)
        digest.combine(claim.ocn?.description)
        return context.decideOnce(.setAdministrative, digest, in: current, version: version) { () throws(Refusal) in
            try refuse(
                refusalWithoutRecord
                    ?? context.refusalOfTaking(current, by: .setAdministrative, claim: claim, version: version)
            )
            let record = context.taken(
                by: .setAdministrative,
                claim: claim,
                after: current,
                state: .administrative,
                id: id,
                gusi: gusi
            )
            return .write(record)
        }
    }

    /// A refusal that does not depend on the number's record. Check this property first to avoid an unnecessary
    /// consensus round.
    package var refusalWithoutRecord: Refusal? {
        context.refusalWithoutRecord(of: .setAdministrative, claim: claim)
    }
}
