import Numbering
import Replication
import Wire

/// Handles actions on a port that belongs to a port order, by applying the actions to the port order.
extension Ports {
    /// Applies a carrier's action to all or some numbers of an order.
    ///
    /// A first approval of exactly the matching numbers rejects the mismatched ones, unless it `isForOneNumber`.
    func changeOrder(
        _ id: Identifier,
        _ step: ChangePortOrder.Step,
        numbers: [TelephoneNumber]?,
        remarks: String? = nil,
        seenReschedulings: UInt32? = nil,
        isForOneNumber: Bool = false,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> Versioned<PortOrderRecord> {
        let order = try await PortOrderRecord.latest(id, in: records).record
        var change = change(of: order, step, numbers: numbers, request)
        (change.remarks, change.seenReschedulings) = (remarks, seenReschedulings)
        change.customer = await orderBook.customer(of: numbers, for: request.caller)
        if step == .approve, !isForOneNumber, order.agreed.isEmpty,
            records.mayCompare(request.caller, as: order.losing),
            let approved = change.numbers, let verdict = await records.verdict(on: order),
            approved == verdict.numbers(where: { $0 == .match })
        {
            change.mismatched = verdict.numbers(where: \.isMismatch)
        }
        let key = RegisterKeys.key(portOrder: id)
        let command = keepingDate(ofUnrouted: order, Command(key: key, decide: change.decide))
        let changed: Versioned<PortOrderRecord> = try await records.run(command)
        if !records.isDryRun {
            await orderBook.settleFirst(
                [TelephoneNumber].sortedOnce((change.numbers ?? order.numbers) + change.mismatched),
                under: changed.record
            )
        }
        let caller = request.caller
        guard caller.role.isServed else { return try await records.shown(changed, at: key, to: request) }
        return changed.map { $0.visible(to: caller, owning: change.numbers ?? []) }
    }

    /// Whether a carrier could apply an action to all or some numbers of an order that was just read.
    package func allows(
        _ step: ChangePortOrder.Step,
        numbers: [TelephoneNumber]? = nil,
        on entry: Versioned<PortOrderRecord>,
        caller: Caller
    ) -> Bool {
        records.refusal(for: caller, on: entry) { change(of: entry.record, step, numbers: numbers, $0).decide } == nil
    }

    private func change(
        of order: PortOrderRecord,
        _ step: ChangePortOrder.Step,
        numbers: [TelephoneNumber]?,
        _ request: RegistryRequest
    ) -> ChangePortOrder {
        ChangePortOrder(
            context: records.context(request),
            step: step,
            numbers: numbers,
            policy: policy,
            calendar: calendar(of: order)
        )
    }

    func calendar(of order: PortOrderRecord) -> BusinessCalendar {
        calendar(ofOrder: order.numbers.isEmpty ? order.removals.flatMap(\.numbers) : order.numbers)
    }

    /// Applies an action on one number's port as an action on the order that contains it.
    func move(
        of number: TelephoneNumber,
        _ step: MovePort.Step,
        in order: Identifier,
        remarks: String? = nil,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> Versioned<NumberRecord> {
        let change: ChangePortOrder.Step
        switch step {
        case .approve(nil): change = .approve
        case .reject(let cause), .dispute(let cause): change = .reject(cause)
        case .cancel: change = .cancel
        // These steps apply only to the order as a whole.
        case .approve, .restore, .resubmit: throw .rejected(.portOrdered(order))
        }
        return try await throughOrder(number, request) {
            try await self.changeOrder(order, change, numbers: [number], remarks: remarks, isForOneNumber: true, $0)
        }
    }

    /// Runs a change to an order on behalf of one of its numbers, and returns that number's record.
    func throughOrder(
        _ number: TelephoneNumber,
        _ request: RegistryRequest,
        _ change: (RegistryRequest) async throws -> Versioned<PortOrderRecord>
    ) async throws(RequestFailure) -> Versioned<NumberRecord> {
        var request = request
        var mismatch: Refusal?
        if request.expectedVersion != nil {
            let entry = try await numbers.held(number)
            mismatch = records.context(request).mismatch(with: entry.version, of: entry.record.provenance)
        }
        // The caller's expected version refers to the number, not to the port order. If the expected version is stale,
        // expect version 0, which no order has. The request then fails on the order, but only after the authorization
        // and retry checks have run.
        request.expectedVersion = mismatch == nil ? nil : 0
        let answer = await Answer.of { try await change(request) }
        if let mismatch, case .versionMismatch? = answer.refusal { throw .rejected(mismatch) }
        let changed = try answer.get()
        let key = RegisterKeys.key(portOrder: changed.record.id)
        // If a merger has taken the caller's place, its retry got the order as it was, so it gets the number as it was too.
        let isFormer =
            changed.isReplay && !request.caller.role.isServed
            && records.local(key, as: PortOrderRecord.self)?.record.isReadable(by: request.caller) == false
        let then = changed.record.updatedAt
        let stored =
            try await isFormer ? numbers.standing(at: then, of: RegisterKeys.key(number)) : numbers.held(number)
        // A dry run does not write the port order, so the number's stored record does not reflect this action.
        return stored.map { held in
            var record = held.settled(at: isFormer ? then : records.now, under: changed.record).showing(
                changed.record
            )
            if record.boundOrder == nil, held.boundOrder != nil {
                record.port?.details = .none
                record.port?.routing = .none
            }
            return record
        }
    }
}
