import Numbering
import Paxos
import Replication
import Wire

/// Takes a step of a port in the record that decides it.
extension Ports {
    /// The size of a number's record from which it takes no more remarks, which leaves room for its carrier's own values.
    private static let remarkedNumberLimit: Int = 24 << 10

    /// Takes a step of a number's port. If that is in an order, the step applies to this number alone.
    package func take(
        _ step: PortStep,
        onPortOf number: TelephoneNumber,
        remarks: String? = nil,
        _ request: RegistryRequest
    )
        async throws(RequestFailure) -> Versioned<NumberRecord>
    {
        // The local record only chooses where to try first. An order refuses a number that has left it, and a number's
        // record refuses the step if the number is in an order.
        let order: Identifier? = portOrderBook.localNumber(RegisterKeys.key(number), at: records.now)?.boundOrder
        return try await self.step(on: number, in: order, request) { id in
            try await throughOrder(number, request) { request in
                guard !step.routing.replacesAll else { throw RequestFailure.rejected(.portOrdered(id)) }
                let own: PortStep = step.limited(to: number)
                let numbers: [TelephoneNumber]? = own.operation == .setRouting ? nil : [number]
                let answer = await Answer.of {
                    try await self.take(
                        own,
                        onOrder: id,
                        numbers: numbers,
                        remarks: remarks,
                        isForOneNumber: true,
                        request
                    )
                }
                guard answer.refusal != ChangePort.wholePortOnly else {
                    throw RequestFailure.rejected(.portOrdered(id))
                }
                return try answer.get()
            }
        } alone: {
            try await records.deciding(about: number) {
                try await take(step, inside: number, remarks: remarks, request)
            }
        }
    }

    private func take(_ step: PortStep, inside number: TelephoneNumber, remarks: String?, _ request: RegistryRequest)
        async throws -> Versioned<NumberRecord>
    {
        let key: RegisterKey = RegisterKeys.key(number)
        var change: ChangePort = try change(step, nil, remarks: remarks, calendar(of: number), request)
        let isResubmission: Bool = step.operation == .resubmitPort
        if isResubmission || step.routing != .none, let port = try await records.read(key, as: NumberRecord.self)?.port
        {
            let isRetry: Bool = records.isRetry(request, on: number)
            change.step.routing = try await prepared(
                step.routing,
                for: [number],
                to: port.gaining,
                isRetry: isRetry,
                request.caller
            )
            if isResubmission {
                change.gainingRecord = records.tables.ocn(port.gaining)?.record
                change.removedCustomers = numbers.customers.removed(
                    among: Set([port.routing.customer].compactMap(\.self))
                )
            }
        }
        let hidesRouting: Bool = records.isDryRun && step.operation == .approvePort
        let command = Command<NumberRecord>(key: key) { [change] stored, version in
            var current: NumberRecord? = stored
            // Trying out an immediate approval must not show the losing carrier what the number would get.
            if hidesRouting, let port = stored?.port { current?.port?.routing = port.routing(for: request.caller) }
            return change.decide(current: current, version: version)
        }
        let entry = try await records.run(refusingRemark(step, beyond: Self.remarkedNumberLimit, command))
        // Trying it out must not show the gaining carrier the data of a subscriber who can still stop the port.
        return records.isDryRun && step == .portNow ? entry.map(\.publicFacts) : entry
    }

    /// Takes a step for all or some numbers of an order.
    ///
    /// A first approval of exactly the matching numbers rejects the mismatched ones, unless it `isForOneNumber`.
    package func take(
        _ step: PortStep,
        onOrder id: Identifier,
        numbers: [TelephoneNumber]? = nil,
        remarks: String? = nil,
        seenReschedulings: UInt32? = nil,
        isForOneNumber: Bool = false,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> Versioned<PortRecord> {
        let (order, caller) = (try await PortRecord.latest(id, in: records).record, request.caller)
        var change = try await requesting {
            try self.change(step, numbers, remarks: remarks, calendar(of: order), request)
        }
        change.seenReschedulings = seenReschedulings
        change.customer = await portOrderBook.customer(of: numbers, for: caller)
        if step == .approve(), !isForOneNumber, order.agreed.isEmpty, records.mayCompare(caller, as: order.losing),
            let approved = change.numbers, let verdict = await records.verdict(on: order),
            approved == verdict.numbers(where: { $0 == .match })
        {
            change.mismatched = verdict.numbers(where: \.isMismatch)
        }
        if step.routing != .none {
            // Changes for many numbers may come from a file, which can have the losing carrier's own values.
            let own: PortOrderRouting.Changes =
                !isForOneNumber && caller.mayRoutePort(to: order.gaining)
                ? await routes.withoutLosingValues(step.routing, gaining: order.gaining) : step.routing
            let isRetry: Bool = order.requests.entry(for: request.id, of: Requester(caller)) != nil
            change.step.routing = try await prepared(
                own,
                for: order.numbers,
                to: order.gaining,
                isRetry: isRetry,
                caller
            )
        }
        let key: RegisterKey = RegisterKeys.key(portOrder: id)
        // An order that 0.6.0 accepted without a route must not become due before `UnroutedPorts` can postpone it.
        let unrouted: Refusal? = RouteGuard.refusal(porting: routes.unrouted(in: order), to: order.gaining)
        let command = Command<PortRecord>(key: key, decide: change.decide).refusing { former, next in
            if next.dueAt < order.dueAt, let unrouted { return unrouted }
            return step.routing == .none ? nil : next.refusalOfRouting(replacing: former?.routing ?? .none)
        }
        var trial: ChangePort = change
        trial.context.expectedVersion = nil
        if case .dispute = step, case .write(let next) = trial.decide(current: order, version: 0),
            next.state == .conflict
        {
            try await records.startUsing("disputes of orders")
        }
        let changed = try await records.run(refusingRemark(step, beyond: PortRecord.byteLimit, command))
        if !records.isDryRun, changed.record.hasLooseEnds {
            let affected: [TelephoneNumber] = (change.numbers ?? order.numbers) + change.mismatched
            await portOrderBook.settleFirst([TelephoneNumber].sortedOnce(affected), under: changed.record)
        }
        guard caller.role.isServed else { return try await records.shown(changed, at: key, to: request) }
        return changed.map { $0.visible(to: caller, owning: change.numbers ?? []) }
    }

    /// Returns why a step would be refused on a port that was just read, so that pages offer only what works.
    package func refusal<Home: PortHome>(
        of step: PortStep,
        numbers: [TelephoneNumber]? = nil,
        on entry: Versioned<Home>,
        caller: Caller
    ) -> Refusal? {
        guard let port = entry.record.asPort(at: records.now) else { return .portState(.idle) }
        let refusal: Refusal? = records.refusal(for: caller, on: entry) { request in
            var change = ChangePort(
                context: records.context(request),
                step: step,
                numbers: numbers,
                policy: policy,
                calendar: calendar(of: port)
            )
            change.gainingRecord = records.tables.ocn(port.gaining)?.record
            return change.decide
        }
        guard case .portOrdered(let id) = refusal, step.takesNumbers,
            let order = records.local(RegisterKeys.key(portOrder: id), as: PortRecord.self)
        else { return refusal }
        return self.refusal(of: step, numbers: port.allNumbers, on: order, caller: caller)
    }

    package func calendar(of port: PortRecord) -> BusinessCalendar {
        calendar(ofOrder: port.numbers.isEmpty ? port.allNumbers : port.numbers)
    }

    private func change(
        _ step: PortStep,
        _ numbers: [TelephoneNumber]?,
        remarks: String?,
        _ calendar: BusinessCalendar,
        _ request: RegistryRequest
    ) throws(FieldError) -> ChangePort {
        ChangePort(
            context: records.context(request),
            step: try step.validated(),
            numbers: numbers,
            remarks: try PortDetails.text(remarks, "remarks", atMost: PortDetails.remarksLength),
            policy: policy,
            calendar: calendar
        )
    }

    private func refusingRemark<Record>(_ step: PortStep, beyond limit: Int, _ command: Command<Record>) -> Command<
        Record
    > {
        command.refusing { _, next in
            guard case .remark = step, next.content(over: nil).count > limit else { return nil }
            return .field(PortRemark.noRoom)
        }
    }
}

extension PortStep {
    fileprivate func validated() throws(FieldError) -> Self {
        if self == .correct(.none) {
            throw FieldError(field: "details", value: "", rule: "must have a value to correct")
        }
        guard case .remark(let typed) = self else { return self }
        guard let text = try PortDetails.text(typed, "text", atMost: PortDetails.remarksLength),
            !text.allSatisfy(\.isWhitespace)
        else { throw FieldError(field: "text", value: "", rule: "must not be blank") }
        return .remark(text)
    }

    /// In an order, a number's routing overrides that of the others.
    fileprivate func limited(to number: TelephoneNumber) -> Self {
        guard !routing.common.isEmpty || operation == .setRouting && routing.numbers.isEmpty else { return self }
        var step: Self = self
        step.routing = .init(numbers: routing.numbers.merging([number: routing.common]) { $1 })
        return step
    }
}
