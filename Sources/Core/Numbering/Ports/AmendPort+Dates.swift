extension AmendPort {
    /// Reschedules a single port. As in an order, a later date applies at once, and an approved port gets an earlier one
    /// only when the losing carrier names it too. Naming the agreed date ends the request for an earlier one.
    func reschedule(_ port: inout NumberPort, to dueAt: Timestamp, at time: Timestamp, by party: PortParty)
        throws(Refusal)
    {
        guard port.state != .conflict else { throw .portState(port.state) }
        if let refusal = PortOrderRecord.refusal(ofTime: dueAt, at: time) { throw refusal }
        if let rule = rule(against: dueAt, in: port, for: party, at: time) {
            throw .invalid("dueAt", dueAt.description, rule)
        }
        let former = port
        if party == .gaining, port.state == .approved, dueAt < port.dueAt {
            port.proposedDueAt = dueAt
        } else {
            (port.dueAt, port.proposedDueAt) = (dueAt, nil)
        }
        if port != former { (port.changedAt, port.changedBy) = (time, party) }
    }

    private func rule(against dueAt: Timestamp, in port: NumberPort, for party: PortParty, at time: Timestamp)
        -> String?
    {
        if party == .losing {
            return dueAt == port.dueAt || dueAt == port.proposedDueAt
                ? nil : "must be the agreed date, or the earlier one that the gaining carrier has asked for"
        }
        switch port.state {
        case .cooling where dueAt < port.dueAt:
            return "must be \(port.dueAt) or later; the subscriber can stop the port until then"
        case .requested:
            // Silence can still approve the port, so nobody may get less time than with a new request.
            let standard = port.deadlines(policy, calendar, from: time).dueAt
            let earliest = min(port.dueAt, max(standard, port.respondBy ?? standard, policy.endOfHold(from: time)))
            return dueAt < earliest ? "must be \(earliest) or later; ask for an earlier date after the approval" : nil
        default: return nil
        }
    }
}
