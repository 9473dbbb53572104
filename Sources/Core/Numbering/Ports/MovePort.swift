/// Moves a requested port through one of the transitions in `PortLifeCycle`.
package struct MovePort: Sendable {
    /// The action to take.
    package enum Step: Hashable, Sendable {
        /// The losing carrier approves the port. `dueAt` must not be later than the current due date, and `nil` leaves
        /// the due date unchanged.
        case approve(dueAt: Timestamp?)
        /// The losing carrier rejects the port.
        case reject(PortCause)
        /// The losing carrier disputes a requested or approved port.
        case dispute(PortCause)
        /// The gaining carrier withdraws its request, or the subscriber or its carrier stops the port.
        case cancel
        /// Undoes a cancellation. Only the party that canceled the port can undo the cancellation.
        case restore
        /// The gaining carrier resubmits a rejected port, or proceeds with a port that the losing carrier disputed.
        case resubmit

        package var operation: Operation {
            switch self {
            case .approve: .approvePort
            case .reject: .rejectPort
            case .dispute: .disputePort
            case .cancel: .cancelPort
            case .restore: .restorePort
            case .resubmit: .resubmitPort
            }
        }

        var cause: PortCause? {
            switch self {
            case .reject(let cause), .dispute(let cause): cause
            case .approve, .cancel, .restore, .resubmit: nil
            }
        }
    }

    package var context: CommandContext
    package var number: TelephoneNumber
    package var step: Step
    /// The gaining carrier's entry in the OCN table, or `nil` if the port's gaining carrier was not known when the
    /// command was built.
    package var gainingRecord: OCNRecord?
    package var policy: PortingPolicy
    /// The business calendar of the number's location.
    package var calendar: BusinessCalendar
    /// Corrected details for a resubmission. The details that are omitted keep their values.
    package var details: PortDetails?
    /// The losing carrier's remarks on a rejection or a dispute.
    package var remarks: String?
    /// Corrections to the routing, for a resubmission.
    package var routing = PortRouting.Changes.none
    /// The customers that were removed while the port was not pending. A port that reopens no longer names them.
    package var removedCustomers: Set<CustomerID> = []

    package init(
        context: CommandContext,
        number: TelephoneNumber,
        step: Step,
        gainingRecord: OCNRecord?,
        policy: PortingPolicy,
        calendar: BusinessCalendar,
        details: PortDetails? = nil
    ) {
        self.context = context
        self.number = number
        self.step = step
        self.gainingRecord = gainingRecord
        self.policy = policy.following(calendar)
        self.calendar = calendar
        self.details = details
    }

    /// Decides the outcome from the number's current record and version (`nil` and 0 if it has no record).
    package func decide(current: NumberRecord?, version: UInt64) -> Decision<NumberRecord> {
        var digest = context.digest(of: step.operation)
        digest.combine(step.cause?.rawValue)
        if case .approve(let dueAt) = step { digest.combine(dueAt?.description) }
        details?.combine(into: &digest)
        // A request without remarks has the same digest as in older releases.
        if let remarks { digest.combine(private: remarks) }
        routing.combine(into: &digest)
        return context.decideOnce(step.operation, digest, in: current, version: version) { () throws(Refusal) in
            let record = try context.portable(current, for: step.operation)
            let isAnswer = carrier(in: record.port) == .losing
            try context.authorize(
                step.operation,
                number,
                ocn: isAnswer ? record.ocn : record.port?.gaining,
                customer: record.customer
            )
            guard let port = record.port else {
                throw .portState(.idle)
            }
            // Approving an order's matching numbers may have rejected this one already.
            if case .reject = step, port.order != nil, port.state == .rejected { return .repeated(record) }
            // A number that was removed from a port order can be ported only through a new order or port request.
            guard port.order == nil || port.isOpen else {
                throw .portState(port.state)
            }
            let time = context.time(after: record)
            let move = try permitted(port, at: time)
            // A reopened port must pass the same checks as a new port. For example, the number may have been locked
            // since the port was closed.
            if move.to.isOpen, !port.isOpen,
                let obstacle = record.obstaclesToPorting(
                    to: port.gaining,
                    gainingRecord,
                    at: context.now,
                    requestedUnder: calendar.plan
                ).first
            {
                throw obstacle
            }
            try refuse(routing.refusal(for: context.caller, gaining: port.gaining))
            try context.refuseMismatch(with: version, of: record)
            return .write(apply(move, to: record, at: time))
        }
    }

    /// The carrier (gaining or losing) for which the caller may perform this action on the port.
    private func carrier(in port: NumberPort?) -> PortParty {
        switch step {
        case .cancel where port?.isOpen == true && context.caller.sides(with: port?.losing, against: port?.gaining):
            .losing
        case .approve, .reject, .dispute: .losing
        case .cancel, .restore, .resubmit: .gaining
        }
    }

    // MARK: - Choosing the edge

    private func permitted(_ port: NumberPort, at time: Timestamp) throws(Refusal) -> PortMove {
        let party = context.party(carrier(in: port))
        let moves = PortLifeCycle.moves(of: step.operation, from: port.state).filter { $0.parties.contains(party) }
        guard !moves.isEmpty else {
            // An order has its own rules for answering a port that is already approved.
            if let order = port.order, carrier(in: port) == .losing { throw .portOrdered(order) }
            throw .portState(port.state)
        }
        var refusal = Refusal.portState(port.state)
        for move in moves {
            var isMet = true
            for condition in move.guards.sorted(by: { $0.rawValue < $1.rawValue }) {
                do throws(Refusal) {
                    if try meets(condition, port, party, at: time) { continue }
                } catch {
                    refusal = error
                }
                isMet = false
                break
            }
            if isMet { return move }
        }
        throw refusal
    }

    /// Returns whether a transition's condition is met. `false` means that a different transition applies.
    ///
    /// - Throws: The reason the condition fails, if the caller can act on it.
    private func meets(
        _ condition: PortGuard,
        _ port: NumberPort,
        _ party: PortParty,
        at time: Timestamp
    ) throws(Refusal) -> Bool {
        switch condition {
        case .later: return try dueAt(port, at: time) > time
        case .now: return try dueAt(port, at: time) <= time
        case .rejectionCause: return try permits { $0.permitsRejection && port.details.permits($0) }
        case .conflictCause: return try permits(\.permitsConflict)
        case .beforeNoonOfDayBefore:
            let end = calendar.noonOfBusinessDay(before: port.dueAt)
            // A port request that is not approved yet has its own response deadline, and can be disputed at any time
            // before that deadline.
            guard time < end || port.state == .requested else { throw .portTooLate(since: end) }
            return true
        case .firstConflict: return !port.wasDisputed
        case .ownCancellation:
            guard port.changedBy == party else { return false }
            let end = port.changedAt.adding(milliseconds: policy.restoreWindow)
            guard time < end else { throw .portTooLate(since: end) }
            return true
        case .wasCooling: return port.cancelledIn == .cooling
        case .wasRequested: return port.cancelledIn == .requested
        case .wasApproved: return port.cancelledIn == .approved
        case .wasConflict: return port.cancelledIn == .conflict
        case .withinResubmission:
            let end = port.changedAt.adding(days: policy.resubmissionDays)
            guard time < end else { throw .portTooLate(since: end) }
            return true
        case .conflictWaited:
            let end = port.changedAt.adding(milliseconds: policy.conflictWait)
            guard time >= end else { throw .portTooEarly(until: end) }
            return true
        case .conflictForBoth: return !(port.cause?.isForLosingCarrierToEnd ?? false)
        case .neverApproved: return port.approvedAt == nil
        case .onceApproved: return port.approvedAt != nil
        // These conditions apply only to new port requests and time-based transitions.
        case .rightPIN, .noCooling, .cooling, .withoutPIN, .due, .unanswered, .silenceApproves, .silenceRefuses,
            .conflictOver:
            return false
        }
    }

    private func permits(_ rule: (PortCause) -> Bool) throws(Refusal) -> Bool {
        guard let cause = step.cause, rule(cause) else {
            throw .field(FieldError(permitted: PortCause.allCases.filter(rule), given: step.cause))
        }
        return true
    }

    /// Returns the due date of an approved port.
    private func dueAt(_ port: NumberPort, at time: Timestamp) throws(Refusal) -> Timestamp {
        guard case .approve(let dueAt?) = step else {
            return port.dueAt
        }
        guard dueAt <= port.dueAt || dueAt <= time else {
            throw .invalid("dueAt", dueAt.description, "must not be after \(port.dueAt)")
        }
        return dueAt
    }

    // MARK: - Effects

    private func apply(_ move: PortMove, to current: NumberRecord, at time: Timestamp) -> NumberRecord {
        var record = current
        guard let former = record.port else {
            return record
        }
        var port = former
        let party = context.party(carrier(in: former))
        let wasConflict = port.state == .conflict
        port.move(to: move.to, at: time, by: party)
        switch step {
        case .approve(let dueAt):
            port.approvedAt = time
            port.dueAt = dueAt ?? port.dueAt
        case .reject(let cause):
            port.cause = cause
            if record.state == .reserved { record.stateUntil = time.adding(days: NumberRecord.requestedDays) }
        case .dispute(let cause):
            port.cause = cause
            port.wasDisputed = true
            port.conflictUntil = time.adding(days: policy.conflictDays)
        case .cancel:
            break
        case .restore:
            restore(&port, at: time)
        case .resubmit where move.to == .requested && !wasConflict:
            port.setDeadlines(policy, calendar, isIdle: current.isIdle, at: time)
            // The gaining carrier's switch may not be ready before a date that it has chosen.
            (port.dueAt, port.wasDisputed) = (max(port.dueAt, former.dueAt), false)
        case .resubmit:
            postpone(&port, at: time)
        }
        if case .resubmit = step, let details { port.details.correct(with: details) }
        port.updateStoppableUntil(after: former, policy, calendar, at: time)
        if let customer = port.routing.customer, removedCustomers.contains(customer) { port.routing.customer = nil }
        port.routing = routing.applied(to: port.routing)
        if step.cause != nil { port.details.answer = remarks }
        record.port = port
        if let gainingRecord { record.recordDefaultLRN(of: gainingRecord, plan: calendar.plan) }
        if move.to == .completed { record.completePort(at: time, by: party) }
        return record
    }

    /// Restores a canceled port. If the port was in a hold period, the period restarts. In any other state, the port's
    /// deadlines are extended if necessary so that at least one business day remains.
    private func restore(_ port: inout NumberPort, at time: Timestamp) {
        guard port.state != .cooling else {
            port.dueAt = max(port.dueAt, policy.endOfHold(from: time))
            return
        }
        postpone(&port, at: time)
    }

    private func postpone(_ port: inout NumberPort, at time: Timestamp) {
        let day = calendar.end(ofBusinessDays: 1, after: time)
        if let respondBy = port.respondBy, port.state == .requested { port.respondBy = max(respondBy, day) }
        port.dueAt = max(port.dueAt, day)
        if let conflictUntil = port.conflictUntil, port.state == .conflict {
            port.conflictUntil = max(conflictUntil, day)
        }
    }
}
