/// The carriers' steps that work a pending port out, which are the same for one number and for an order.
///
/// Like the rescheduling of an order, each is recorded as `requestPort`, and the losing carrier needs the permission to
/// approve ports.
package struct AmendPort: Sendable {
    package enum Step: Hashable, Sendable {
        /// Either carrier writes to the other.
        case remark(String)
        /// The gaining carrier replaces the details that are given, until anything is approved.
        case correct(PortDetails)
        /// The gaining carrier asks for another due date, or the losing carrier answers that.
        case move(to: Timestamp)
        /// The gaining carrier is ready on the agreed day.
        case portNow
    }

    private let context: CommandContext
    private let step: Step
    let policy: PortingPolicy
    let calendar: BusinessCalendar

    package init(context: CommandContext, step: Step, policy: PortingPolicy, calendar: BusinessCalendar) {
        (self.context, self.step, self.policy, self.calendar) = (context, step, policy.following(calendar), calendar)
    }

    // MARK: - Single ports

    package func decide(number current: NumberRecord?, version: UInt64) -> Decision<NumberRecord> {
        let (gaining, losing, digest) = (current?.port?.gaining, current?.port?.losing, digest)
        let right = right(gaining: gaining, losing: losing)
        var context = context
        if let answer = context.replay(of: .requestPort, permittedAs: right, digest: digest, in: current) {
            return answer
        }
        do throws(Refusal) {
            var record = try context.portable(current, for: right)
            let party = try party(gaining: gaining, losing: losing)
            guard let former = record.port,
                former.isOpen || record.ocn == former.losing && discusses(former.state, since: former.changedAt)
            else { throw .portState(record.portState) }
            if let order = former.order { throw .portOrdered(order) }
            try context.refuseMismatch(with: version, of: record)
            // Only its time tells this version from the request, even if this node's clock is behind.
            context.now = max(context.now, former.requestedAt.adding(milliseconds: 1))
            let time = context.time(after: record)
            var port = former
            try apply(to: &port, at: time, by: party)
            guard port != former || step == .portNow else { return .repeated(record) }
            port.updateStoppableUntil(after: former, policy, calendar, at: time)
            record.port = port
            if step == .portNow {
                record = record.settled(at: time)
                if record.portState == .completed { record.port?.changedBy = party }
            }
            return context.signed(record, .requestPort, digest, version: version)
        } catch {
            return .refuse(error)
        }
    }

    private func apply(to port: inout NumberPort, at time: Timestamp, by party: PortParty) throws(Refusal) {
        switch step {
        case .remark(let text): try add(text, to: &port.details, at: time, by: party)
        case .correct(let given):
            guard port.state == .requested else { throw .portState(port.state) }
            guard try correct(&port.details, with: given) else { return }
            let deadline = max(port.respondBy ?? time, port.deadlines(policy, calendar, from: time).respondBy)
            (port.respondBy, port.dueAt) = (deadline, max(port.dueAt, deadline))
        case .move(let dueAt): try reschedule(&port, to: dueAt, at: time, by: party)
        case .portNow:
            guard port.state == .approved || port.state == .cooling else { throw .portState(port.state) }
            try refusePortNow(before: port.portNowFrom ?? port.dueAt, at: time)
            port.dueAt = time
        }
    }

    // MARK: - Orders

    package func decide(order current: PortOrderRecord?, version: UInt64) -> Decision<PortOrderRecord> {
        if case .move(let dueAt) = step {
            return ChangePortOrder(context: context, step: .move(to: dueAt), policy: policy, calendar: calendar)
                .decide(current: current, version: version)
        }
        let (right, digest) = (right(gaining: current?.gaining, losing: current?.losing), digest)
        return context.decideOnce(.requestPort, digest, permittedAs: right, in: current, version: version) {
            () throws(Refusal) in
            guard var order = current?.settled(at: context.now) else { throw .notFound }
            let party = try party(gaining: order.gaining, losing: order.losing)
            try refuse(context.mismatch(with: version, of: order.provenance))
            if !discusses(order.state.portState, since: order.changedAt) { try order.refuseIfClosed() }
            let former = order
            try apply(to: &order, at: max(context.now, order.updatedAt), by: party)
            guard order != former else { return .repeated(order) }
            return .write(order)
        }
    }

    private func apply(to order: inout PortOrderRecord, at time: Timestamp, by party: PortParty) throws(Refusal) {
        switch step {
        case .remark(let text): try add(text, to: &order.details, at: time, by: party)
        case .correct(let given):
            guard order.pin == nil, order.agreed.isEmpty else { throw .portState(.approved) }
            guard try correct(&order.details, with: given) else { return }
            order.respondBy = max(order.respondBy, calendar.end(ofBusinessDays: policy.responseDays, after: time))
            if order.silence == .approves { order.silence = policy.silence(of: order, calendar) }
            // An approval from a page that shows the former details is refused, and the numbers get the new deadline.
            (order.reschedulings, order.hasLooseEnds) = (order.reschedulings + 1, true)
        case .portNow:
            guard order.state == .approved else { throw .portState(order.state.portState) }
            try refusePortNow(before: order.portNowFrom ?? order.dueAt, at: time)
            // Every node needs the order's last minute to learn the outcome.
            order.reschedule(to: time.adding(milliseconds: PortOrderRecord.cutoff), at: time, by: party)
            order.move(to: .moving, at: time, by: party)
        case .move: preconditionFailure("ChangePortOrder reschedules an order")
        }
    }

    // MARK: - Both kinds

    private var digest: RequestDigest {
        var digest = context.digest(of: .requestPort)
        switch step {
        case .remark(let text):
            digest.combine("remark")
            digest.combine(private: text)
        case .correct(let details):
            digest.combine("correction")
            details.combine(into: &digest)
        case .move(let dueAt): digest.combine("to \(dueAt)")
        case .portNow: digest.combine("now")
        }
        return digest
    }

    /// Whether the step is a remark on a recent rejection.
    private func discusses(_ state: PortState, since end: Timestamp) -> Bool {
        guard case .remark = step else { return false }
        return !state.isOpen && policy.takesRemarks(in: state, since: end, at: context.now)
    }

    /// The permission that the caller needs for its side of the port.
    private func right(gaining: OCN?, losing: OCN?) -> Operation {
        switch step {
        case .remark, .move: context.caller.sides(with: losing, against: gaining) ? .approvePort : .requestPort
        case .correct, .portNow: .requestPort
        }
    }

    private func party(gaining: OCN?, losing: OCN?) throws(Refusal) -> PortParty {
        let right = right(gaining: gaining, losing: losing)
        // The resource names no number, which leaves out the number's subscriber and customer.
        try context.authorize(right, .init(ocn: right == .approvePort ? losing : gaining))
        return context.party(right == .approvePort ? .losing : .gaining)
    }

    private func add(_ text: String, to details: inout PortDetails, at time: Timestamp, by party: PortParty)
        throws(Refusal)
    {
        let own = details.conversation.filter { $0.party == party }
        guard own.count < PortRemark.limit else {
            let rule = "can't be added, because you have made \(PortRemark.limit) remarks; contact the other port desk"
            throw .invalid("text", "", rule)
        }
        guard own.reduce(text.utf8.count, { $0 + $1.text.utf8.count }) <= PortRemark.byteLimit else {
            throw .field(PortRemark.noRoom)
        }
        details.conversation.append(PortRemark(party: party, time: time, text: text))
    }

    /// Returns whether anything has changed.
    private func correct(_ details: inout PortDetails, with given: PortDetails) throws(Refusal) -> Bool {
        let former = details
        details.correct(with: given)
        guard details != former else { return false }
        guard details.corrections < PortDetails.correctionLimit else {
            let rule =
                "can't be corrected more than \(PortDetails.correctionLimit) times; cancel the port and request it again"
            throw .invalid("details", "", rule)
        }
        details.corrections += 1
        return true
    }

    private func refusePortNow(before earliest: Timestamp, at time: Timestamp) throws(Refusal) {
        if time < earliest { throw .portTooEarly(until: earliest) }
    }
}
