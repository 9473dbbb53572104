/// Reserves an available number for a carrier, and perhaps for one of its customers.
///
/// A reservation ends when the number is allocated to the reserving carrier, when the number is released, or when the
/// reservation expires. A reservation cannot be extended. Source: 47 CFR 52.15(f)(1) and 52.103(b); rule S3 of
/// `docs/concepts/RULES.md`.
package struct ReserveNumber: Sendable {
    package var context: CommandContext
    /// The number and the carrier it is reserved for.
    package var claim: NumberClaim
    /// The length of the reservation in days, 1 to `maximumDays`.
    package var days: Int
    /// The ID and GUSI for the reservation's record. Allocating the number later assigns a new ID and GUSI.
    package var id: Identifier
    package var gusi: Identifier
    /// Names the customer, who gets the number unless its allocation names another.
    package var changes: NumberChanges = .none

    /// The default length of a reservation, in days.
    package static let standardDays = 30
    /// The maximum length of a reservation, in days.
    package static let maximumDays = 180
    /// The maximum length of a toll-free number's reservation, in days.
    package static let maximumTollFreeDays = 45

    package init(
        context: CommandContext,
        claim: NumberClaim,
        days: Int = standardDays,
        id: Identifier,
        gusi: Identifier
    ) {
        self.context = context
        self.claim = claim
        self.days = days
        self.id = id
        self.gusi = gusi
    }

    /// Decides the outcome from the number's current record and version (`nil` and 0 if it has no record).
    package func decide(current: NumberRecord?, version: UInt64) -> Decision<NumberRecord> {
        var digest = context.digest(of: .reserveNumber)
        digest.combine(claim.ocn?.description)
        digest.combine("\(days)")
        if changes != .none { changes.combine(into: &digest) }
        return context.decideOnce(.reserveNumber, digest, in: current, version: version) { () throws(Refusal) in
            try refuse(
                refusalWithoutRecord
                    ?? context.refusalOfTaking(current, by: .reserveNumber, claim: claim, version: version)
            )
            var record = context.taken(
                by: .reserveNumber,
                claim: claim,
                after: current,
                state: .reserved,
                id: id,
                gusi: gusi
            )
            record.stateUntil = record.createdAt.adding(days: days)
            record.customer = changes.customer(replacing: nil)
            return .write(record)
        }
    }

    /// A refusal that does not depend on the number's record. Check this property first to avoid an unnecessary
    /// consensus round.
    package var refusalWithoutRecord: Refusal? {
        context.refusalWithoutRecord(of: .reserveNumber, claim: claim) ?? refusalOfDays
            ?? changes.refusalOfCustomer(of: claim.ocn)
    }

    /// Returns the maximum length of a reservation of the claimed number, in days.
    static func maximumDays(of claim: NumberClaim) -> Int {
        let plan = claim.policy.plan(of: claim.number)
        return plan.has(.fccRules) && plan?.kind(of: claim.number) == .tollFree ? maximumTollFreeDays : maximumDays
    }

    private var refusalOfDays: Refusal? {
        let most = Self.maximumDays(of: claim)
        guard (1...most).contains(days) else {
            return .invalid("days", "\(days)", "must be 1 to \(most)")
        }
        return nil
    }
}
