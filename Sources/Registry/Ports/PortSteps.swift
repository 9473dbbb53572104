import Numbering
import Wire

/// A port as one caller may see it.
package struct ShownPort: Sendable {
    /// It is `nil` if a number has no port, or none that the caller may see.
    package let port: PortRecord?
    /// The number by which the port was addressed. For a number in an order, `port` has only that number.
    package let number: Versioned<NumberRecord>?
    package let version: UInt64
    package let isReplay: Bool

    package init(_ entry: Versioned<PortRecord>) {
        (port, number, version, isReplay) = (entry.record, nil, entry.version, entry.isReplay)
    }

    package init(_ entry: Versioned<NumberRecord>, for caller: Caller?, at now: Timestamp) {
        (number, version, isReplay) = (entry, entry.version, entry.isReplay)
        port = entry.record.showsPort(to: caller) ? entry.record.port(for: caller, at: now) : nil
    }
}

extension NumberRecord {
    /// Returns the port with only the details and the routing that the caller may see.
    func port(for caller: Caller?, at now: Timestamp) -> PortRecord? {
        guard let stored = port else { return nil }
        var record: NumberRecord = self
        record.port?.details = stored.showsDetails(to: caller) ? stored.details.readable : .none
        record.port?.routing = stored.routing(for: caller)
        return record.asPort(at: now)
    }
}

/// Takes the steps of any port, by either of its addresses. Nothing above this type knows where a port is stored.
package struct PortSteps: Sendable {
    let orders: PortOrders
    private var ports: Ports { orders.ports }
    private var records: Records { orders.records }

    /// Resubmitting an order's numbers returns their new order.
    package func take(
        _ step: PortStep,
        at address: PortAddress,
        numbers: [TelephoneNumber]? = nil,
        remarks: String? = nil,
        seenReschedulings: UInt32? = nil,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> ShownPort {
        switch address {
        case .number(let number):
            guard numbers?.allSatisfy({ $0 == number }) ?? true, numbers != [] else {
                throw .invalid("numbers", rule: "must be \(number); to name others, use the port's ID")
            }
            let entry = try await ports.take(step, onPortOf: number, remarks: remarks, request)
            return ShownPort(entry, for: request.caller, at: records.now)
        case .order(let id):
            let answer = await Answer.of {
                try await ports.take(
                    step,
                    onOrder: id,
                    numbers: numbers,
                    remarks: remarks,
                    seenReschedulings: seenReschedulings,
                    request
                )
            }
            guard step.operation == .resubmitPort, case .portState(let state)? = answer.refusal,
                state != .conflict || numbers != nil
            else {
                return ShownPort(try answer.get())
            }
            return ShownPort(try await resubmit(id, step, numbers: numbers, remarks: remarks, request))
        }
    }

    /// Returns the numbering plan in which a routing for the port is read.
    package func plan(at address: PortAddress, for caller: Caller) async -> NumberingPlan? {
        switch address {
        case .number(let number): records.tables.policy.plan(of: number)
        case .order(let id): await orders.plan(of: id, for: caller)
        }
    }

    /// Places a new order for numbers that have left one. The caller has been allowed to resubmit them.
    private func resubmit(
        _ id: Identifier,
        _ step: PortStep,
        numbers: [TelephoneNumber]?,
        remarks: String?,
        _ asked: RegistryRequest
    )
        async throws(RequestFailure) -> Versioned<PortRecord>
    {
        var request = RegistryRequest(id: asked.id, caller: asked.caller)
        request.caller.scopes?.append(.requestPort)
        let order: PortRecord = try await PortRecord.latest(id, in: records).record
        try refuse(ports.policy.refusal(ofResubmitting: order, at: records.now))
        guard case .resubmit(let details, let routing, let dueAt) = step else {
            throw .rejected(.portState(order.status))
        }

        let left = [TelephoneNumber].sortedOnce(order.removals.flatMap(\.numbers))
        if let stranger = numbers?.first(where: { !left.isSortedAndContains($0) }) {
            throw .invalid(
                "numbers",
                value: "\(stranger)",
                rule: "must have left this port, and \(stranger) has not; start a new port for it"
            )
        }
        let readable: PortRecord = order.readable
        // Only values that the gaining carrier's own node can't read may be left behind.
        if (readable.details, readable.reference) != (order.details, order.reference) {
            try refuse(records.refusalOfPrivateData(of: order.gaining))
        }
        // A retry must arrive at the same numbers, so ignore the order that this request may already have placed.
        let own: Identifier = PortOrders.id(of: request)
        let open = await records.registers.reading { PortOrderCorrections(of: order, except: own, in: $0).uncorrected }
        let canceled: [TelephoneNumber] = order.removals.filter { $0.obstacle == nil }.flatMap(\.numbers)
        let chosen: [TelephoneNumber] = numbers ?? (order.failedNumbers.isEmpty ? canceled : open)
        guard !chosen.isEmpty else {
            throw .invalid(
                "numbers",
                rule: numbers == nil ? "have all been resubmitted or ported already" : "must name at least one number"
            )
        }
        let calendar: BusinessCalendar = ports.calendar(of: order)
        let earliest = ports.policy.following(calendar).deadlines(isSimple: false, calendar, from: records.now).dueAt
        var draft = PortOrderDraft(
            ocn: order.gaining,
            numbers: chosen,
            // The gaining carrier's switch may not be ready before a date that it has chosen.
            dueAt: dueAt ?? (order.dueAt > earliest ? order.dueAt : nil),
            reference: readable.reference,
            details: details.completed(from: readable.details),
            remarks: remarks
        )
        (draft.corrects, draft.routing, draft.list) = (order, routing, order.list)
        let plan: PortInPlan = try await orders.portIns.check(PortIn(draft), request)
        for group in plan.groups { _ = try group.outcome.get() }
        if let (number, obstacles) = plan.obstacles.min(by: { $0.key < $1.key }) {
            guard !plan.groups.isEmpty else { throw .rejected(obstacles[0]) }
            throw .invalid(
                "numbers",
                value: "\(number)",
                rule: "must all be portable, and \(number) is not (\(obstacles[0].code)); leave it out"
            )
        }
        // The account number is for one carrier.
        if let moved = plan.groups.first(where: { $0.losing != order.losing })?.numbers.first {
            throw .invalid("numbers", value: "\(moved)", rule: "must still be with \(order.losing); start a new port")
        }
        let group: PortInPlan.Group = try await orders.portIns.place(plan, request).groups[0]
        guard case .placed(let placed) = try group.outcome.get() else { throw .unknown }
        var entry = Versioned(placed, version: group.version)
        entry.isReplay = group.isReplay
        return entry
    }
}

extension PortOrders {
    package var steps: PortSteps { PortSteps(orders: self) }
}
