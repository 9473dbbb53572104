/// Transfers a number to another carrier immediately, at the request of its current carrier or a system administrator.
///
/// A port lock blocks a handover by any caller. Even a system administrator must remove the lock before a handover, so
/// that the removal appears in the number's history. Source: RFC 8396, section 4.2.3.1.
package struct HandOverNumber: Sendable {
    package var context: CommandContext
    package var number: TelephoneNumber
    package var gaining: OCN
    /// The gaining carrier's entry in the OCN table, or `nil` if it has none.
    package var gainingRecord: OCNRecord?
    /// Only a system administrator can give a routing, because the other caller is the losing carrier.
    package var routing = PortRouting.Changes.none
    /// Whether a majority of the companies decides, which the losing carrier must not veto with its own lock.
    package var overrulesCarrier: Bool = false

    package init(context: CommandContext, number: TelephoneNumber, gaining: OCN, gainingRecord: OCNRecord?) {
        self.context = context
        self.number = number
        self.gaining = gaining
        self.gainingRecord = gainingRecord
    }

    /// Decides the outcome from the number's current record and version (`nil` and 0 if it has no record).
    package func decide(current: NumberRecord?, version: UInt64) -> Decision<NumberRecord> {
        var digest = context.digest(of: .handOverNumber)
        digest.combine(gaining.description)
        routing.combine(into: &digest)
        return context.decideOnce(.handOverNumber, digest, in: current, version: version) { () throws(Refusal) in
            var record = try context.portable(current, for: .handOverNumber)
            try context.authorize(.handOverNumber, number, ocn: record.ocn)
            if overrulesCarrier { record.locks.remove(.carrierPort) }
            if let obstacle = record.obstaclesToPorting(to: gaining, gainingRecord, at: context.now).first {
                throw obstacle
            }
            try refuse(overrulesCarrier ? nil : gainingRecord?.refusal(ofHandoverBy: context.caller))
            try refuse(routing.refusal(for: context.caller, gaining: gaining))
            try context.refuseMismatch(with: version, of: record)
            let time = context.time(after: record)
            let requested = NumberPort(
                state: .approved,
                gaining: gaining,
                losing: record.ocn,
                hasPIN: false,
                requestedAt: time,
                dueAt: time,
                approvedAt: time,
                changedAt: time,
                changedBy: context.party(.losing)
            )
            record.begin(requested, gainingRecord: gainingRecord)
            record.port?.routing = routing.applied(to: .none)
            record.completePort(at: time, by: context.party(.losing))
            return .write(record)
        }
    }
}
