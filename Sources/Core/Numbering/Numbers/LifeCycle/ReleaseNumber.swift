/// Releases (disconnects) a number.
///
/// A number that was in service ages for the area code's aging period and then becomes available. A reserved or
/// administrative number is available as soon as it is released. `NumberProperty.fate(on:)` defines which properties an
/// aging number keeps.
package struct ReleaseNumber: Sendable {
    package var context: CommandContext
    package var number: TelephoneNumber
    /// The aging policy of the number's area code.
    package var agingPolicy: AgingPolicy
    /// The number's new GUSI, so that the next holder cannot be linked to the previous one.
    package var gusi: Identifier

    package init(
        context: CommandContext,
        number: TelephoneNumber,
        agingPolicy: AgingPolicy = .standard,
        gusi: Identifier
    ) {
        self.context = context
        self.number = number
        self.agingPolicy = agingPolicy
        self.gusi = gusi
    }

    /// Decides the outcome from the number's current record and version (`nil` and 0 if it has no record).
    package func decide(current: NumberRecord?, version: UInt64) -> Decision<NumberRecord> {
        let digest = context.digest(of: .releaseNumber)
        return context.decide(.releaseNumber, digest: digest, current: current, version: version) {
            (current, move) throws(Refusal) in
            // Releasing a number would stop its pending port, so only a system administrator can release a number that
            // has one.
            if let port = current.port, port.isOpen, !context.caller.administers(port.gaining) {
                throw .portPending(since: port.requestedAt)
            }
            // The customer could not reserve the number again.
            if current.state == .reserved, context.caller.role == .customer { throw .state(.reserved) }
            return move.to == .aging
                ? aging(current)
                : current.emptied(id: current.id, gusi: gusi, state: move.to, ocn: nil, at: current.createdAt)
        }
    }

    private func aging(_ current: NumberRecord) -> NumberRecord {
        var record = current
        let time = context.provenance(of: .releaseNumber, after: current.provenance).time
        record.stateUntil = time.adding(days: agingPolicy.days(for: current.businessClass))
        record.undergo(.release, gusi: gusi)
        return record
    }
}
