extension ChangePort {
    /// A later date applies at once, because calls would fail at a switch that isn't ready. Once numbers are approved, an
    /// earlier one is only proposed. The losing carrier accepts that by naming it, and declines it by naming the agreed date.
    func move(_ port: inout PortRecord, to dueAt: Timestamp, at time: Timestamp, by party: PortParty) throws(Refusal) {
        guard port.state != .conflict else { throw .portState(.conflict) }
        try refuse(PortRecord.refusal(ofTime: dueAt, at: time))
        if let rule = rule(against: dueAt, in: port, for: party) { throw .invalid("dueAt", dueAt.description, rule) }
        guard dueAt != port.dueAt || port.proposedDueAt != nil else { return }
        let isEarlier: Bool = dueAt < port.dueAt
        if party == .gaining, isEarlier, port.pin == nil, !port.agreed.isEmpty {
            return port.reschedule(to: port.dueAt, proposing: dueAt, at: time, by: party)
        }
        if dueAt == port.proposedDueAt || party != .losing && dueAt != port.dueAt { port.hasChosenDate = true }
        port.reschedule(to: dueAt, at: time, by: party)
        guard port.pin == nil, !port.asked.isEmpty, isEarlier || port.silence == .refuses else { return }
        var next: PortRecord = port
        // A carrier that was told that silence refuses gets a whole business day to answer after all.
        if port.silence == .refuses {
            next.respondBy = max(port.respondBy, calendar.end(ofBusinessDays: 1, after: time))
        }
        // The owners must have time to stop the port after they hear of its date.
        port.silence = policy.endOfHold(from: time) <= port.closesAt ? policy.silence(of: next, calendar) : .refuses
        if port.silence == .approves { port.respondBy = next.respondBy }
    }

    private func rule(against dueAt: Timestamp, in port: PortRecord, for party: PortParty) -> String? {
        if let pin = port.pin {
            if party == .losing { return "can only be changed by the gaining carrier, which has the PIN" }
            return dueAt < pin.coolsUntil
                ? "must be \(pin.coolsUntil) or later; the subscriber can stop the port until then" : nil
        }
        let last: Timestamp = policy.deadlines(isSimple: port.isSimple, calendar, from: port.placedAt).dueAt
        guard party == .losing, dueAt != port.proposedDueAt, dueAt < port.dueAt || dueAt > max(last, port.dueAt) else {
            return nil
        }
        let proposal: String = port.proposedDueAt.map { "the requested \($0), or " } ?? ""
        let range: String = last > port.dueAt ? "\(port.dueAt) to \(last)" : "the agreed \(port.dueAt)"
        return "must be \(proposal)\(range); ask the other carrier for a different due date"
    }

    /// Leaves a port whose dispute ends at least one business day.
    func postpone(_ port: inout PortRecord, at time: Timestamp) {
        let day: Timestamp = calendar.end(ofBusinessDays: 1, after: time)
        if !port.asked.isEmpty { port.respondBy = max(port.respondBy, day) }
        port.dueAt = max(port.dueAt, day.adding(milliseconds: port.lastMinute))
    }
}

extension PortingPolicy {
    /// The response deadline of a request that arrives at `time`, and the end of its period of notice (rule T1).
    package func deadlines(isSimple: Bool, _ calendar: BusinessCalendar, from time: Timestamp) -> (
        respondBy: Timestamp, dueAt: Timestamp
    ) {
        let days: Int = isSimple ? simpleDays : otherDays
        return (
            calendar.end(ofBusinessDays: min(responseDays, days), after: time),
            calendar.end(ofBusinessDays: days, after: time)
        )
    }

    /// Returns what happens if the losing carrier does not respond. A port that gives too little notice is never auto-approved.
    func silence(of port: PortRecord, _ calendar: BusinessCalendar) -> PortSilence {
        // Any time on the last business day of the period will do.
        let earliest: Timestamp = deadlines(isSimple: port.isSimple, calendar, from: port.placedAt).dueAt.adding(
            days: -1
        )
        // A correction moves the response deadline toward a chosen date, and the owners need time after that.
        let isCrowded: Bool = port.hasChosenDate && port.details.corrections > 0
        let answered: Timestamp = isCrowded ? endOfHold(from: port.respondBy) : port.respondBy
        return port.dueAt >= earliest && answered <= port.closesAt && !port.hasIdleNumbers ? silence : .refuses
    }

    /// Returns why the numbers that have left a port can't be requested again as its resubmission.
    package func refusal(ofResubmitting port: PortRecord, at time: Timestamp) -> Refusal? {
        guard let last = port.removals.filter({ $0.obstacle == nil }).map(\.at).max() else {
            return .portState(port.status)
        }
        let end: Timestamp = last.adding(days: resubmissionDays)
        return time < end ? nil : .portTooLate(since: end)
    }
}
