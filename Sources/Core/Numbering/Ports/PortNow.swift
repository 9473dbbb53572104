// When the gaining carrier can port before the due time. Every notice tells the owner that time, so it is stored with
// the port. A port that an earlier release stored has none, and waits until it is due.

extension PortingPolicy {
    /// Returns the time until which the owner can count on stopping a port: the start of the day on which it is due, but
    /// at least a hold period from now. `former` is what the owner was last told about the same pending port.
    func stoppableUntil(
        _ dueAt: Timestamp,
        replacing former: (dueAt: Timestamp, until: Timestamp)?,
        _ calendar: BusinessCalendar,
        at time: Timestamp
    ) -> Timestamp {
        var kept = endOfHold(from: time)
        if let former, dueAt < former.dueAt {
            kept = min(kept, former.until)
        } else if let former {
            // A due date that came before the end of the hold period must not shorten that of a later date.
            kept = former.until < former.dueAt ? former.until : max(kept, former.until)
        }
        return min(dueAt, max(calendar.startOfDay(due: dueAt), kept))
    }

    func endOfHold(from time: Timestamp) -> Timestamp { time.adding(milliseconds: max(cooling, carefulCooling)) }
}

extension NumberPort {
    /// When *Port now* becomes possible, or `nil` if that is no earlier than the port happens anyway.
    package var portNowFrom: Timestamp? {
        guard isOpen, state != .conflict, let stoppableUntil else { return nil }
        return stoppableUntil < dueAt.adding(milliseconds: -PortRecord.cutoff) ? stoppableUntil : nil
    }
}

extension PortRecord {
    /// When *Port now* becomes possible, or `nil` if the order closes before that.
    package var portNowFrom: Timestamp? {
        guard state.isOpen, state != .moving, state != .conflict, let stoppableUntil else { return nil }
        return stoppableUntil < dueAt.adding(milliseconds: -Self.cutoff) ? stoppableUntil : nil
    }

    /// Follows a step from `former`. An owner who was told that the port had failed gets a whole hold period again.
    mutating func updateStoppableUntil(
        after former: PortRecord,
        _ policy: PortingPolicy,
        _ calendar: BusinessCalendar,
        at time: Timestamp
    ) {
        let wasRunning: Bool = former.state.isOpen && former.state != .conflict
        guard state.isOpen, state != .conflict, let until = stoppableUntil, !wasRunning || dueAt != former.dueAt else {
            return
        }
        let told = wasRunning ? (former.dueAt, until) : nil
        stoppableUntil = max(
            policy.stoppableUntil(dueAt, replacing: told, calendar, at: time),
            pin?.coolsUntil ?? .epoch
        )
    }
}
