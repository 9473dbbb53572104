/// An action by either carrier or a subscriber on a port order, for all or some of its numbers.
package struct ChangePortOrder: Sendable {
    /// The action to take.
    package enum Step: Hashable, Sendable {
        /// The losing carrier approves numbers. An approval that names no numbers also accepts a proposed date.
        case approve
        /// The losing carrier rejects numbers. The cause must be valid for a rejection if the numbers are not yet
        /// approved, and valid for a dispute if they are. For an order that was placed with a PIN, the cause must be
        /// that the carrier does not serve the number or that the subscriber did not authorize the port.
        case reject(PortCause)
        /// The gaining carrier withdraws numbers, or their owner or the losing carrier stops their port.
        case cancel
        /// Reschedules the whole order. The gaining carrier can choose any due date, but once numbers are approved, an
        /// earlier one is only proposed. The losing carrier accepts that by naming it, and declines it by naming the
        /// agreed date. It can also postpone the order up to the last day that the rules allow.
        case move(to: Timestamp)
    }

    package var context: CommandContext
    package var step: Step
    /// The affected numbers, or `nil` for all numbers in the order.
    package var numbers: [TelephoneNumber]?
    /// The carrier's remarks, or `nil` to keep its earlier remarks. Remarks from a subscriber are ignored.
    package var remarks: String?
    /// The customer that all of `numbers` belong to, or `nil` if they have no common customer or the customer was not
    /// looked up.
    package var customer: CustomerID?
    /// The order's `reschedulings` as the caller saw them. Unlike its version, they don't change in the background.
    package var seenReschedulings: UInt32?
    /// The numbers that an approval rejects, in ascending order. They are no part of the request, because a retry finds others.
    package var mismatched: [TelephoneNumber] = []
    package var policy: PortingPolicy
    /// The business calendar of the numbers' location.
    package var calendar: BusinessCalendar

    package init(
        context: CommandContext,
        step: Step,
        numbers: [TelephoneNumber]? = nil,
        remarks: String? = nil,
        policy: PortingPolicy,
        calendar: BusinessCalendar
    ) {
        self.context = context
        self.step = step
        self.numbers = numbers.map { .sortedOnce($0) }
        self.remarks = remarks
        self.policy = policy.following(calendar)
        self.calendar = calendar
    }

    /// Decides the outcome from the order's current record and version (`nil` and 0 if it has no record).
    package func decide(current: PortOrderRecord?, version: UInt64) -> Decision<PortOrderRecord> {
        let digest = digest
        // To reschedule an order, the losing carrier needs the permission to approve ports.
        let right: Operation? =
            operation == .requestPort && context.caller.sides(with: current?.losing, against: current?.gaining)
            ? .approvePort : nil
        return context.decideOnce(operation, digest, permittedAs: right, in: current, version: version) {
            () throws(Refusal) in
            guard var order = current?.settled(at: context.now) else {
                throw .notFound
            }
            let party = try party(in: order)
            try refuse(context.mismatch(with: version, of: order.provenance))
            try order.refuseIfClosed()
            if let seenReschedulings, seenReschedulings != order.reschedulings {
                throw .versionMismatch(current: version)
            }
            let time = max(context.now, order.updatedAt)
            let formerlyDue = order.dueAt
            try apply(to: &order, at: time, by: party)
            order.updateStoppableUntil(formerlyDue: formerlyDue, policy, calendar, at: time)
            if let remarks, party != .subscriber {
                if party == .losing { order.answer = remarks } else { order.remarks = remarks }
            }
            return .write(order)
        }
    }

    /// The operation used for authorization and history, which is the same as for the equivalent action on a
    /// single-number port.
    private var operation: Operation {
        switch step {
        case .approve: .approvePort
        case .reject: .rejectPort
        case .cancel: .cancelPort
        case .move: .requestPort
        }
    }

    private var digest: RequestDigest {
        var digest = context.digest(of: operation)
        switch step {
        case .approve, .cancel: break
        case .reject(let cause): digest.combine(cause.rawValue)
        case .move(let dueAt): digest.combine("to \(dueAt)")
        }
        digest.combine(private: remarks)
        for number in numbers ?? [] {
            digest.combine(number.digits)
        }
        return digest
    }

    // MARK: - Authorization

    /// Returns the party that the caller represents in the port order, or throws if the caller is not allowed to take
    /// this step.
    private func party(in order: PortOrderRecord) throws(Refusal) -> PortParty {
        switch step {
        case .approve, .reject:
            try authorize(operation, .init(ocn: order.losing))
            return context.party(.losing)
        case .cancel where context.caller.role.isServed:
            guard let numbers, let first = numbers.first else {
                throw .notHolder
            }
            try authorize(operation, .init(number: numbers.count == 1 ? first : nil, customer: customer))
            return .subscriber
        case .cancel:
            let isLosing = context.caller.sides(with: order.losing, against: order.gaining)
            try authorize(operation, .init(ocn: isLosing ? order.losing : order.gaining))
            return context.party(isLosing ? .losing : .gaining)
        case .move:
            let isLosing = context.caller.sides(with: order.losing, against: order.gaining)
            try authorize(isLosing ? .approvePort : operation, .init(ocn: isLosing ? order.losing : order.gaining))
            return context.party(isLosing ? .losing : .gaining)
        }
    }

    private func authorize(
        _ operation: Operation,
        _ resource: AuthorizationTable.Resource
    ) throws(Refusal) {
        guard let denial = context.denial(of: operation, resource: resource) else {
            return
        }
        throw denial == .denied(.otherOCN) || denial == .denied(.otherNumber) ? .notHolder : denial
    }

    // MARK: - Validation

    private func apply(to order: inout PortOrderRecord, at time: Timestamp, by party: PortParty) throws(Refusal) {
        if case .move(let dueAt) = step {
            return try move(&order, to: dueAt, at: time, by: party)
        }
        var chosen = numbers ?? order.numbers
        if case .reject = step, case let rejected = order.rejected, !rejected.isEmpty {
            // Programs reject the mismatched numbers after approving the others, which has rejected them already.
            chosen = chosen.subtracting(rejected)
            if chosen.isEmpty { return }
        }
        if let stranger = chosen.first(where: { order.fate(of: $0) != .waits }) {
            throw .invalid("numbers", "\(stranger)", "must be part of the port order")
        }
        guard !chosen.isEmpty else {
            throw .invalid("numbers", "", "must name at least one number")
        }
        switch step {
        case .approve:
            try approve(chosen, in: &order, at: time, by: party)
        case .reject(let cause):
            try check(cause, for: chosen, of: order, at: time)
            order.remove(chosen, as: .rejected, cause: cause, at: time, by: party)
        case .cancel, .move:
            order.remove(chosen, as: .cancelled, at: time, by: party)
        }
    }

    private func approve(
        _ chosen: [TelephoneNumber],
        in order: inout PortOrderRecord,
        at time: Timestamp,
        by party: PortParty
    ) throws(Refusal) {
        if let proposed = order.proposedDueAt, numbers == nil {
            order.reschedule(to: proposed, at: time, by: party)
        } else if order.state != .requested {
            throw .portState(order.state.portState)
        }
        order.agree(to: chosen.intersection(order.asked), at: time, by: party)
        let passedOver = mismatched.intersection(order.asked)
        if !passedOver.isEmpty, context.denial(of: .rejectPort, resource: .init(ocn: order.losing)) == nil {
            order.remove(passedOver, as: .rejected, cause: order.details.causeOfMismatch, at: time, by: party)
        }
    }

    /// Source: rules T2 and T4 of `docs/concepts/PORTING.md`.
    private func check(
        _ cause: PortCause,
        for chosen: [TelephoneNumber],
        of order: PortOrderRecord,
        at time: Timestamp
    ) throws(Refusal) {
        let isAgreed = chosen.contains { order.agreed.isSortedAndContains($0) }
        let permitted = PortCause.allCases.filter { order.permits($0, afterAgreeing: isAgreed) }
        guard permitted.contains(cause) else {
            throw .field(FieldError(permitted: permitted, given: cause))
        }
        let end = calendar.noonOfBusinessDay(before: order.dueAt)
        guard !isAgreed || time < end else {
            throw .portTooLate(since: end)
        }
    }

    private func move(
        _ order: inout PortOrderRecord,
        to dueAt: Timestamp,
        at time: Timestamp,
        by party: PortParty
    ) throws(Refusal) {
        guard numbers == nil else {
            throw .invalid("numbers", "", "must be omitted; all numbers in an order share one due date")
        }
        if let refusal = PortOrderRecord.refusal(ofTime: dueAt, at: time) {
            throw refusal
        }
        if let pin = order.pin {
            return try move(&order, with: pin, to: dueAt, at: time, by: party)
        }
        let last = calendar.end(ofBusinessDays: policy.otherDays, after: order.placedAt)
        if party == .losing, dueAt != order.proposedDueAt, dueAt < order.dueAt || dueAt > max(last, order.dueAt) {
            let proposal = order.proposedDueAt.map { "the requested \($0), or " } ?? ""
            let range = last > order.dueAt ? "\(order.dueAt) to \(last)" : "the agreed \(order.dueAt)"
            let rule = "must be \(proposal)\(range); ask the other carrier for a different due date"
            throw .invalid("dueAt", dueAt.description, rule)
        }
        if party == .gaining, dueAt < order.dueAt, !order.agreed.isEmpty {
            return order.reschedule(to: order.dueAt, proposing: dueAt, at: time, by: party)
        }
        order.reschedule(to: dueAt, at: time, by: party)
        order.silence = policy.silence(of: order, calendar)
    }

    /// Reschedules an order that was placed with a PIN. The order still needs no approval, but the new due date cannot
    /// be before the end of the hold period.
    private func move(
        _ order: inout PortOrderRecord,
        with pin: PortOrderPIN,
        to dueAt: Timestamp,
        at time: Timestamp,
        by party: PortParty
    ) throws(Refusal) {
        guard party != .losing else {
            throw .invalid("dueAt", dueAt.description, "can only be changed by the gaining carrier, which has the PIN")
        }
        guard dueAt >= pin.coolsUntil else {
            let rule = "must be \(pin.coolsUntil) or later; subscribers can stop the port until then"
            throw .invalid("dueAt", dueAt.description, rule)
        }
        order.reschedule(to: dueAt, at: time, by: party)
    }
}

extension PortOrderRecord {
    /// Whether the losing carrier can remove numbers from the order for the given cause. `hasAgreed` indicates whether
    /// the losing carrier has already approved those numbers.
    package func permits(_ cause: PortCause, afterAgreeing hasAgreed: Bool) -> Bool {
        guard pin == nil else {
            return cause.permitsStoppingPIN
        }
        return hasAgreed ? cause.permitsConflict : cause.permitsRejection && details.permits(cause)
    }
}

extension FieldError {
    /// Creates the error for a cause that is not allowed for the requested port action.
    init(permitted: [PortCause], given cause: PortCause?) {
        let names = permitted.map(\.rawValue).joined(separator: ", ")
        self.init(field: "cause", value: cause?.rawValue ?? "", rule: "must be one of " + names)
    }
}
