/// Undoes the release of a number that is still aging.
///
/// The number gets its state, route, customer, fields and locks back. The PIN, password, contacts and certificate stay
/// revoked. Source: FCC 18-177; rule S4 of `docs/concepts/RULES.md`.
package struct ReclaimNumber: Sendable {
    package var context: CommandContext
    /// The number and the carrier that is reclaiming it. The current holder of the number's block does not matter.
    package var claim: NumberClaim
    /// The number before its release (`LastRelease.restorable`), if a carrier had it here.
    package var former: NumberRecord?
    /// Whether the customer that `former` names still exists.
    package var hasCustomer: Bool = false
    package var isErased: Bool = false

    package init(context: CommandContext, claim: NumberClaim) {
        self.context = context
        self.claim = claim
    }

    /// Decides the outcome from the number's current record and version (`nil` and 0 if it has no record).
    package func decide(current: NumberRecord?, version: UInt64) -> Decision<NumberRecord> {
        if let decision = current.flatMap({ decide(freed: $0, version: version) }) { return decision }
        var digest = context.digest(of: .reclaimNumber)
        digest.combine(claim.ocn?.description)
        let decision = context.decide(.reclaimNumber, digest: digest, current: current, version: version) {
            (current, _) throws(Refusal) in
            guard let ocn = claim.ocn, current.ocn == ocn else {
                throw .aging(until: current.stateUntil ?? .latest)
            }
            if let refusal = claim.refusal(isNew: false) {
                throw refusal
            }
            // The port was requested for a number without an owner, and would take the restored one's number away.
            if let port = current.port, port.isOpen { throw .portPending(since: port.requestedAt) }
            return restored(current)
        }
        guard case .write(var record) = decision else { return decision }
        if let state = former?.state, state == .suspended || state == .intermediate { record.state = state }
        record.provenance.source = shortfall(of: record)
        return .write(record)
    }

    /// What the number's history says about the data that didn't come back, if any.
    func shortfall(of record: NumberRecord) -> String? {
        if isErased { return Self.mark + " without its erased data" }
        return record.customer == former?.customer
            ? nil : Self.mark + " without its removed customer and that customer's SIP addresses"
    }

    /// The aging record still has the fields that a release keeps.
    func restored(_ current: NumberRecord) -> NumberRecord {
        var record = current
        record.stateUntil = nil
        guard let former else { return record }
        record.restoreService(of: former, hasCustomer: hasCustomer)
        // The number's next customer would count as its first, and its calls would go to the removed one.
        if record.customer != former.customer { record.reachability = [] }
        for row in PlainField.all where !row.handling.survives(.release) {
            row.set(&record, former.text(of: row.field))
        }
        for value in former.custom where !value.handling.survives(.release) { record.set(value) }
        return record
    }
}

extension NumberRecord {
    /// Whether this version reclaimed the number, but could not bring everything back.
    package var isPartlyRestored: Bool {
        (provenance.operation == .reclaimNumber || isTakenBack)
            && provenance.source ?? ReclaimNumber.mark != ReclaimNumber.mark
    }
}
