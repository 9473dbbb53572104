/// Maps between a port and the fields that a number's record has for it.
extension NumberRecord: PortHome {
    package var numberRecord: NumberRecord? { self }

    package static func existing(_ settled: Self?, _ context: CommandContext, for right: Operation) throws(Refusal)
        -> Self
    {
        try context.portable(settled, for: right)
    }

    /// For a number in an order, the result is the record's copy of its progress, and nothing may be decided from it.
    package func asPort(at now: Timestamp) -> PortRecord? {
        guard let stored = port else { return nil }
        var port = PortRecord(
            id: stored.order ?? id,
            gaining: stored.gaining,
            losing: (stored.isOpen ? ocn : nil) ?? stored.losing ?? stored.gaining,
            state: PortStage(rawValue: stored.state.rawValue) ?? .approved,
            numbers: [],
            details: stored.details,
            placedAt: stored.resubmittedAt ?? stored.requestedAt,
            respondBy: stored.respondBy ?? stored.requestedAt,
            dueAt: stored.dueAt,
            silence: stored.silence,
            provenance: provenance
        )
        switch stored.state {
        case .requested: port.asked = [number]
        case .conflict where stored.approvedAt == nil: port.asked = [number]
        case .conflict, .cooling, .approved, .completed: port.agreed = [number]
        case .rejected, .cancelled, .expired, .idle:
            port.removals = [
                PortRemoval(
                    numbers: [number],
                    state: port.state,
                    cause: stored.cause,
                    at: stored.changedAt,
                    by: stored.changedBy
                )
            ]
        }
        if stored.hasPIN { port.pin = VerifiedPIN(hash: nil, coolsUntil: stored.coolsUntil ?? stored.dueAt) }
        if stored.state == .conflict { port.conflictCause = stored.cause }
        (port.isInNumber, port.isSimple, port.hasIdleNumbers) = (stored.order == nil, stored.isSimple, isIdle)
        (port.routing.common, port.answer, port.list) = (stored.routing, stored.details.answer, stored.list)
        (port.proposedDueAt, port.hasChosenDate) = (stored.proposal(at: now), stored.hasChosenDate)
        (port.stoppableUntil, port.unroutedFrom, port.verdictBy) = (
            stored.stoppableUntil, stored.unroutedFrom, stored.verdictBy
        )
        (port.conflictUntil, port.wasDisputed, port.isDismissed) = (
            stored.conflictUntil, stored.wasDisputed, stored.isDismissed
        )
        (port.changedAt, port.changedBy, port.isReversed) = (stored.changedAt, stored.changedBy, stored.isReversed)
        return port
    }

    package func refusal(of change: ChangePort) -> Refusal? {
        guard let port else { return nil }
        if let order = port.order {
            // Approving an order's matching numbers may have rejected this one already, which the order accepts once more.
            let isRejected: Bool =
                port.state == .rejected && [.rejectPort, .requestPort].contains(change.step.operation)
            guard port.isOpen || isRejected else { return .portState(port.state) }
            // A cancellation is decided here first, which shows that the number is the caller's.
            return change.step == .cancel ? nil : .portOrdered(order)
        }
        guard !port.isOpen, change.step != .dismiss else { return nil }
        guard !port.isReversed, port.state != .completed else { return .portState(port.state) }
        guard case .resubmit = change.step else { return ocn == port.losing ? nil : .portState(port.state) }
        // For example, the number may have been locked since.
        return obstaclesToPorting(
            to: port.gaining,
            change.gainingRecord,
            at: change.context.now,
            requestedUnder: change.calendar.plan
        ).first
    }

    package mutating func store(_ next: PortRecord, at time: Timestamp, after change: ChangePort?, by party: PortParty?)
    {
        guard var port else { return }
        let former: NumberPort = port
        if next.status != port.state { port.move(to: next.status, at: next.changedAt, by: next.changedBy) }
        // A proposal that has lapsed stays, or its end would look like a step.
        if next.proposedDueAt != former.proposal(at: time) || next.dueAt != former.dueAt {
            port.proposedDueAt = next.proposedDueAt
        }
        if next.pin == nil, !next.agreed.isEmpty,
            port.approvedAt == nil || former.state == .conflict && change?.step.operation == .approvePort
        {
            port.approvedAt = time
        }
        if next.pin == nil { port.respondBy = next.respondBy }
        (port.dueAt, port.hasChosenDate, port.silence) = (next.dueAt, next.hasChosenDate, next.silence)
        (port.details, port.routing) = (next.details, next.routing.routing(of: number))
        (port.details.answer, port.cause) = (next.answer, next.cause)
        (port.stoppableUntil, port.verdictBy) = (next.stoppableUntil, next.verdictBy)
        port.unroutedFrom = port.isOpen ? next.unroutedFrom : nil
        (port.conflictUntil, port.wasDisputed, port.isDismissed) = (
            next.conflictUntil, next.wasDisputed, next.isDismissed
        )
        (port.changedAt, port.changedBy) = (next.changedAt, next.changedBy)
        if port.isOpen, !former.isOpen {
            (port.hasPIN, port.coolsUntil, port.approvedAt, port.resubmittedAt) = (false, nil, nil, time)
            port.losing = ocn
        }
        self.port = port
        if let change, let carrier = change.gainingRecord { recordDefaultLRN(of: carrier, plan: change.calendar.plan) }
        if state == .reserved, port.state == .rejected, former.isOpen {
            stateUntil = time.adding(days: Self.requestedDays)
        }
        guard next.state == .moving else { return }
        if Self.portableStates.contains(state) || isIdle, !locks.contains(.registryPort) {
            completePort(at: next.dueAt, by: party)
        } else {
            cancelPort(at: next.dueAt, by: .registry)
        }
    }
}
