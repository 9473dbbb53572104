/// Takes one step of a port. These are the rules for every port, whatever its size and its home.
///
/// Sources: RFC 5730, the NPAC, and rules T1 to T4 of `docs/reference/PORT-RULES.md`.
package struct ChangePort: Sendable {
    package var context: CommandContext
    package var step: PortStep
    /// The affected numbers in ascending order, or `nil` for all.
    package var numbers: [TelephoneNumber]?
    /// The carrier's remarks, or `nil` to keep its earlier ones. An owner's are ignored.
    package var remarks: String?
    /// The customer that all of `numbers` belong to, if there is one and it was looked up.
    package var customer: CustomerID?
    /// The port's `reschedulings` as the caller saw them. Unlike its version, they don't change in the background.
    package var seenReschedulings: UInt32?
    /// The numbers that an approval rejects, in ascending order. They are no part of the request, because a retry finds others.
    package var mismatched: [TelephoneNumber] = []
    /// For a resubmission: the gaining carrier's record, and the customers that were removed while the port was not pending.
    package var gainingRecord: OCNRecord?
    package var removedCustomers: Set<CustomerID> = []
    package var policy: PortingPolicy
    package var calendar: BusinessCalendar

    package static let wholePortOnly: Refusal = .invalid(
        "numbers",
        "",
        "must be omitted; this step is for the whole port"
    )

    package init(
        context: CommandContext,
        step: PortStep,
        numbers: [TelephoneNumber]? = nil,
        remarks: String? = nil,
        policy: PortingPolicy,
        calendar: BusinessCalendar
    ) {
        (self.context, self.step, self.numbers, self.remarks) = (
            context, step, numbers.map { .sortedOnce($0) }, remarks
        )
        (self.policy, self.calendar) = (policy.following(calendar), calendar)
    }

    /// Decides the outcome from the current record and version of the port's home (`nil` and 0 if it has no record).
    package func decide<Home: PortHome>(current: Home?, version: UInt64) -> Decision<Home> {
        var context: CommandContext = context
        // In a number's record, only its time tells a later step from the request, even if this node's clock is behind.
        if let start = current?.numberRecord?.port?.requestedAt, step.operation == .requestPort {
            context.now = max(context.now, start.adding(milliseconds: 1))
        }
        let stored: Home? = current?.settled(at: context.now)
        let former: PortRecord? = stored?.asPort(at: context.now)
        let losing: OCN? = former?.losing ?? (step.takesNumbers && step != .cancel ? stored?.numberRecord?.ocn : nil)
        let (carrier, right) = step.side(of: context.caller, gaining: former?.gaining, losing: losing)
        let digest: RequestDigest = digest(isInNumber: Home.self == NumberRecord.self)
        return context.decideOnce(step.operation, digest, permittedAs: right, in: current, version: version) {
            () throws(Refusal) in
            var home: Home = try Home.existing(stored, context, for: right)
            var resource = AuthorizationTable.Resource(ocn: carrier == .losing ? losing : former?.gaining)
            // Owners can stop their own numbers, and nothing else.
            if step == .cancel, context.caller.role.isServed {
                guard let owned = home.numberRecord.map({ [$0.number] }) ?? numbers else { throw .notHolder }
                resource = .init(
                    number: owned.count == 1 ? owned[0] : nil,
                    customer: home.numberRecord?.customer ?? customer
                )
            }
            try context.authorize(right, resource)
            guard let former else { throw .portState(.idle) }
            try refuse(home.refusal(of: self))
            try refuse(context.mismatch(with: version, of: home.provenance))
            guard seenReschedulings ?? former.reschedulings == former.reschedulings else {
                throw .versionMismatch(current: version)
            }

            var (port, party): (PortRecord, PortParty) = (former, context.party(carrier))
            let time: Timestamp = max(context.now, home.updatedAt)
            try apply(to: &port, at: time, by: party)
            port.updateStoppableUntil(after: former, policy, calendar, at: time)
            try note(in: &port, at: time, by: party)
            // A routing is always written, so that its retry can't undo a later one.
            guard port != former || step.operation == .setRouting else { return .repeated(home) }
            home.store(port.settled(at: time), at: time, after: self, by: party)
            return .write(home)
        }
    }

    /// A retry can reach a node of the previous release, so each home keeps the sequence that it had there.
    private func digest(isInNumber: Bool) -> RequestDigest {
        var digest: RequestDigest = context.digest(of: step.operation)
        switch step {
        case .reject(let cause), .dispute(let cause): digest.combine(cause.rawValue)
        case .approve, .cancel, .resubmit: if isInNumber { digest.combine(nil as String?) }
        case .remark: digest.combine("remark")
        case .correct: digest.combine("correction")
        case .move(let dueAt): digest.combine("to \(dueAt)")
        case .portNow: digest.combine("now")
        case .dismiss: digest.combine("dismiss")
        case .route: break
        }
        var hasRemarks: Bool = remarks != nil
        switch step {
        case .approve(let dueAt) where isInNumber || dueAt != nil: digest.combine(dueAt?.description)
        case .approve, .reject, .cancel, .move: hasRemarks = hasRemarks || !isInNumber
        case .remark(let text): digest.combine(private: text)
        case .correct(let details): details.combine(into: &digest)
        case .resubmit(let details, _, let dueAt):
            details.combine(into: &digest)
            if let dueAt { digest.combine(dueAt.description) }
        case .dispute, .portNow, .route, .dismiss: break
        }
        if hasRemarks { digest.combine(private: remarks) }
        step.routing.combine(into: &digest)
        for number in numbers ?? [] { digest.combine(number.digits) }
        return digest
    }

    // MARK: - Steps

    private func apply(to port: inout PortRecord, at time: Timestamp, by party: PortParty) throws(Refusal) {
        let isWhole: Bool = numbers == nil || numbers == port.numbers || numbers == port.allNumbers
        // An order never takes back a number that has left it, even while it is disputed. Such numbers get a new one.
        if case .resubmit = step, !port.isInNumber,
            port.state != .conflict || numbers?.contains(where: { port.fate(of: $0) != .waits }) == true
        {
            throw .portState(port.status)
        }
        guard isWhole || step.takesNumbers else { throw Self.wholePortOnly }
        switch step {
        case .remark where !port.state.isOpen && policy.takesRemarks(in: port.status, since: port.changedAt, at: time):
            break
        case .resubmit, .dismiss: break
        default: try port.refuseIfClosed()
        }
        switch step {
        case .approve(let dueAt):
            guard isWhole || port.state != .conflict else { throw Self.wholePortOnly }
            try approve(&port, for: dueAt, at: time, by: party)
        case .dispute(let cause) where isWhole: try dispute(&port, cause, at: time, by: party)
        case .reject(let cause), .dispute(let cause): try reject(&port, cause, at: time, by: party)
        case .cancel: port.remove(try chosen(numbers ?? port.numbers, in: port), as: .cancelled, at: time, by: party)
        case .resubmit(let details, _, let dueAt):
            try resubmit(&port, for: dueAt, at: time, by: party)
            port.details.correct(with: details)
            try route(&port)
        case .remark(let text): try port.details.add(PortRemark(party: party, time: time, text: text))
        case .correct(let given): try correct(&port, with: given, at: time)
        case .move(let dueAt): try move(&port, to: dueAt, at: time, by: party)
        case .portNow:
            guard port.state == .approved else { throw .portState(port.status) }
            let earliest: Timestamp = port.portNowFrom ?? port.dueAt
            guard earliest <= time else { throw .portTooEarly(until: earliest) }
            port.reschedule(to: time.adding(milliseconds: port.lastMinute), at: time, by: party)
            port.move(to: .moving, at: time, by: party)
        case .route: try route(&port)
        case .dismiss: if port.needsCorrection { port.isDismissed = true }
        }
    }

    private func chosen(_ numbers: [TelephoneNumber], in port: PortRecord) throws(Refusal) -> [TelephoneNumber] {
        if let stranger = numbers.first(where: { port.fate(of: $0) != .waits }) {
            throw .invalid("numbers", "\(stranger)", "must be part of the port")
        }
        guard !numbers.isEmpty else { throw .invalid("numbers", "", "must name at least one number") }
        return numbers
    }

    private func approve(_ port: inout PortRecord, for dueAt: Timestamp?, at time: Timestamp, by party: PortParty)
        throws(Refusal)
    {
        let chosen: [TelephoneNumber] = try chosen(numbers ?? port.numbers, in: port)
        let proposed: Timestamp? = numbers == nil ? port.proposedDueAt : nil
        guard port.state == .requested || port.state == .conflict || proposed != nil else {
            throw .portState(port.status)
        }
        if let dueAt, dueAt > max(port.dueAt, time) {
            throw .invalid("dueAt", dueAt.description, "must not be after \(port.dueAt)")
        } else if let dueAt, port.hasChosenDate || port.proposedDueAt != nil, dueAt != port.dueAt, dueAt != proposed {
            throw .invalid(
                "dueAt",
                dueAt.description,
                "must be \(proposed ?? port.dueAt), which the gaining carrier has chosen"
            )
        }
        if port.state == .conflict, port.closesAt <= time {
            postpone(&port, at: time)
        } else if let date = dueAt ?? proposed {
            if date == proposed { port.hasChosenDate = true }
            port.reschedule(to: max(date, time.adding(milliseconds: port.lastMinute)), at: time, by: party)
        }
        port.agree(to: chosen.intersection(port.asked), at: time, by: party)
        let passedOver: [TelephoneNumber] = mismatched.intersection(port.asked)
        if !passedOver.isEmpty, context.denial(of: .rejectPort, resource: .init(ocn: port.losing)) == nil {
            port.remove(passedOver, as: .rejected, cause: port.details.causeOfMismatch, at: time, by: party)
        }
    }

    private func reject(_ port: inout PortRecord, _ cause: PortCause, at time: Timestamp, by party: PortParty)
        throws(Refusal)
    {
        // Programs reject the mismatched numbers after approving the others, which has rejected them already.
        let named: [TelephoneNumber] = numbers ?? port.numbers
        let open: [TelephoneNumber] = named.subtracting(port.rejected)
        guard !open.isEmpty || port.rejected.isEmpty else { return }
        let isAgreed: Bool = try chosen(open, in: port).contains(where: port.agreed.isSortedAndContains)
        try require(cause) { port.permits($0, afterAgreeing: isAgreed) }
        if isAgreed, port.state != .conflict { try refuseIfLate(port, at: time) }
        port.remove(open, as: .rejected, cause: cause, at: time, by: party)
    }

    private func dispute(_ port: inout PortRecord, _ cause: PortCause, at time: Timestamp, by party: PortParty)
        throws(Refusal)
    {
        guard port.pin == nil, port.state != .placing, !port.wasDisputed else { throw .portState(port.status) }
        try require(cause, among: \.permitsConflict)
        if !port.agreed.isEmpty { try refuseIfLate(port, at: time) }
        port.move(to: .conflict, at: time, by: party)
        (port.conflictCause, port.conflictUntil) = (cause, time.adding(days: policy.conflictDays))
        port.wasDisputed = true
    }

    private func require(_ cause: PortCause, among permits: (PortCause) -> Bool) throws(Refusal) {
        guard !permits(cause) else { return }
        let names: String = PortCause.allCases.filter(permits).map(\.rawValue).joined(separator: ", ")
        throw .invalid("cause", cause.rawValue, "must be one of " + names)
    }

    /// An approval can be taken back until noon of the business day before the due date.
    private func refuseIfLate(_ port: PortRecord, at time: Timestamp) throws(Refusal) {
        let end: Timestamp = calendar.noonOfBusinessDay(before: port.dueAt)
        guard time < end else { throw .portTooLate(since: end) }
    }

    private func resubmit(_ port: inout PortRecord, for dueAt: Timestamp?, at time: Timestamp, by party: PortParty)
        throws(Refusal)
    {
        if port.state == .conflict {
            guard port.conflictCause?.isForLosingCarrierToEnd != true else { throw .portState(.conflict) }
            let end: Timestamp = port.changedAt.adding(milliseconds: policy.conflictWait)
            guard end <= time else { throw .portTooEarly(until: end) }
            postpone(&port, at: time)
            port.move(to: port.asked.isEmpty ? .approved : .requested, at: time, by: party)
            if let dueAt { try move(&port, to: dueAt, at: time, by: party) }
            return
        }
        try refuse(policy.refusal(ofResubmitting: port, at: time))
        try refuse(dueAt.flatMap { PortRecord.refusal(ofTime: $0, at: time) })
        (port.asked, port.removals, port.pin, port.answer) = (port.allNumbers, [], nil, nil)
        (port.placedAt, port.wasDisputed, port.isDismissed, port.details.corrections) = (time, false, false, 0)
        let standard = policy.deadlines(isSimple: port.isSimple, calendar, from: time)
        (port.respondBy, port.dueAt) = (standard.respondBy, dueAt ?? max(standard.dueAt, port.dueAt))
        port.hasChosenDate = dueAt != nil || port.hasChosenDate && port.dueAt > standard.dueAt
        port.silence = policy.silence(of: port, calendar)
        port.routing.updateValues { if $0.customer.map(removedCustomers.contains) == true { $0.customer = nil } }
        port.move(to: .requested, at: time, by: party)
    }

    private func correct(_ port: inout PortRecord, with given: PortDetails, at time: Timestamp) throws(Refusal) {
        guard port.pin == nil, port.agreed.isEmpty, port.state != .conflict else {
            throw .portState(port.status == .requested ? .approved : port.status)
        }
        guard try port.details.count(correction: given) else { return }
        port.respondBy = max(port.respondBy, policy.deadlines(isSimple: port.isSimple, calendar, from: time).respondBy)
        if !port.hasChosenDate { port.dueAt = max(port.dueAt, port.respondBy.adding(milliseconds: port.lastMinute)) }
        if port.silence == .approves { port.silence = policy.silence(of: port, calendar) }
        // An approval from a page that shows the former details is refused, and the numbers get the new deadline.
        (port.reschedulings, port.hasLooseEnds) = (port.reschedulings + 1, true)
    }

    private func route(_ port: inout PortRecord) throws(Refusal) {
        // The port's file still has the numbers that have left it.
        let (changes, all) = (step.routing, port.allNumbers)
        try refuse(changes.refusal(for: context.caller, gaining: port.gaining, contains: all.isSortedAndContains))
        port.routing = changes.applied(to: port.routing, of: all)
    }

    /// A number's record has room only for the losing carrier's remarks on an objection. Others join the conversation.
    private func note(in port: inout PortRecord, at time: Timestamp, by party: PortParty) throws(Refusal) {
        guard let remarks, party != .subscriber else { return }
        if step.operation == .rejectPort || step.operation == .disputePort || party == .losing && !port.isInNumber {
            port.answer = remarks
        } else if port.isInNumber {
            try port.details.add(PortRemark(party: party, time: time, text: remarks))
        } else {
            port.remarks = remarks
        }
    }
}
