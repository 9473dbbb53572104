import Numbering

/// Ports a list of numbers from any carriers, with one port or order for each group of them.
package struct PortIns: Sendable {
    let orders: PortOrders
    var ports: Ports { orders.ports }
    var records: Records { orders.records }

    /// Says what would happen. This verifies the PIN of an order, and counts it if it is wrong.
    package func check(_ portIn: PortIn, _ request: RegistryRequest) async throws(RequestFailure) -> PortInPlan {
        guard let gaining = portIn.draft.ocn ?? request.caller.carrier else { throw .rejected(.field(.missingOCN)) }
        let caller = request.caller
        let resource = AuthorizationTable.Resource(
            ocn: gaining,
            number: portIn.draft.numbers?.first,
            customer: caller.customer
        )
        try records.authorize(.requestPort, caller: caller, resource: resource)
        return try await records.deciding(for: gaining) {
            let carrier = records.tables.ocn(gaining)?.record
            try refuse(carrier.refusalAsHolder(gaining) ?? carrier?.refusal(ofPortBy: caller))
            var (portIn, plan) = (portIn, PortInPlan(gaining: gaining, isSimple: portIn.isSimple))
            if let customer = portIn.newCustomer {
                portIn.draft.routing.common = portIn.draft.routing.common.naming(
                    try await find(customer, for: &plan, request)
                )
            }
            let held = try await divide(portIn, into: &plan, request)
            // By the time of a retry, a customer can have another name.
            if !plan.groups.contains(where: \.isPlaced) {
                try await ports.numbers.customers.checkExceptions(in: portIn.draft, at: gaining, for: caller)
            }
            await outlineOrders(of: &plan)
            await verifyPINs(of: &plan, held, caller)
            // Only its PIN tells where the numbers of a list without any are.
            if let text = portIn.localDue, portIn.draft.numbers == nil, let group = plan.groups.first {
                let zone: CivilZone = ports.calendar(ofOrder: group.wanted?.numbers ?? group.numbers).zone
                plan.groups[0].draft.dueAt = Timestamp(typed: text, in: zone)
                await outlineOrders(of: &plan)
            }
            let planned = plan.groups.filter(\.isPlanned).flatMap(\.wantedNumbers)
            let routes = await PortRouteCheck(of: planned, to: gaining, ports.routes)
            await update(&plan, where: { $0.stage != nil }) { group, plan in
                if case .placed(let port)? = group.stage {
                    (group.routing, group.idle) = (port.routing, port.isInNumber ? [] : ports.routes.idle(in: port))
                } else if let outline = group.outline {
                    try await check(order: outline, of: &group, in: &plan, routes)
                } else if let record = held[group.numbers[0]] {
                    try await check(portOf: record, of: &group, in: &plan, routes, request)
                }
                group.routingNumbers = ports.routes.routingNumbers(
                    of: group.numbers,
                    portedTo: gaining,
                    with: group.routing
                )
            }
            plan.groups.removeAll { $0.numbers.isEmpty && $0.isPlanned }
            return plan
        }
    }

    /// Carries out a plan that `check` returned for the same request. Each group succeeds or fails on its own.
    package func place(_ checked: PortInPlan, _ request: RegistryRequest) async throws(RequestFailure) -> PortInPlan {
        if let intake = checked.intake, await !intake.add(Array(intake.missing.keys)).failed.isEmpty { throw .unknown }
        var plan = checked
        async let singles = placeSingles(of: checked, request)
        await placeOrders(of: &plan)
        for (index, group) in await singles { plan.groups[index] = group }
        plan.isReplay = plan.groups.allSatisfy { $0.isPlaced && $0.isReplay }
        return plan
    }

    private func placeOrders(of plan: inout PortInPlan) async {
        let numbers = plan.groups.filter { $0.isOrder && !$0.isPlaced }.flatMap(\.wantedNumbers)
        let routes = await PortRouteCheck(of: numbers, to: plan.gaining, ports.routes)
        await update(&plan, where: \.isOrder) { try await place(orderOf: &$0, in: &$1, routes) }
    }

    private func place(orderOf group: inout PortInPlan.Group, in plan: inout PortInPlan, _ routes: PortRouteCheck)
        async throws(RequestFailure)
    {
        guard let request = group.orderRequest else { return }
        let report = try await records.deciding(for: plan.gaining) { [group, gaining = plan.gaining] in
            if group.isPlaced, let losing = group.losing {
                return try await orders.replay(group.draft, to: gaining, from: losing, request)
            }
            guard let wanted = group.wanted else { throw RequestFailure.unknown }
            return try await orders.place(group.draft, of: wanted, to: gaining, routes, request)
        }
        plan.obstacles.merge(report.obstacles) { $1 }
        guard let order = report.order else {
            throw .rejected(report.obstacles.min { $0.key < $1.key }?.value.first ?? .notAssigned)
        }
        group.note(order.record, isReplay: order.isReplay)
        group.version = order.version
    }

    /// Requests the ports that are not orders, and returns their groups by position.
    private func placeSingles(of plan: PortInPlan, _ request: RegistryRequest) async -> [Int: PortInPlan.Group] {
        let singles = plan.groups.enumerated().filter { !$0.element.isOrder }
        let list = singles.map(\.element).map {
            SinglePort(
                $0.numbers[0],
                pin: $0.draft.pin,
                details: $0.draft.details,
                routing: $0.draft.routing.common,
                list: $0.draft.list
            )
        }
        let answers = await ports.request(
            list,
            to: plan.gaining,
            isSimple: plan.isSimple,
            limit: plan.pinLimit,
            request
        )
        var groups: [Int: PortInPlan.Group] = [:]
        for ((index, var group), answer) in zip(singles, answers) {
            do throws(RequestFailure) {
                let entry = try answer.get()
                guard let port = entry.record.port(for: request.caller, at: records.now) else { throw .unknown }
                group.note(port, isReplay: entry.isReplay)
            } catch {
                group.outcome = .failure(error)
            }
            groups[index] = group
        }
        return groups
    }

    /// Work on one group. Of its changes to the plan, only obstacles are kept.
    private typealias Step = @Sendable (inout PortInPlan.Group, inout PortInPlan) async throws -> Void

    /// Takes a step for some groups together, and notes a failure in its group.
    private func update(_ plan: inout PortInPlan, where isChosen: (PortInPlan.Group) -> Bool, _ step: @escaping Step)
        async
    {
        let indices = plan.groups.indices.filter { isChosen(plan.groups[$0]) }
        let results = await indices.concurrentMap { [plan] index in
            var (group, own) = (plan.groups[index], plan)
            own.obstacles = [:]
            do { try await step(&group, &own) } catch { group.outcome = .failure(RequestFailure(error)) }
            return (group, own.obstacles)
        }
        for (index, (group, obstacles)) in zip(indices, results) {
            plan.groups[index] = group
            plan.obstacles.merge(obstacles) { $1 }
        }
    }

    private func find(_ customer: ListedCustomer, for plan: inout PortInPlan, _ request: RegistryRequest) async throws
        -> CustomerID
    {
        var intake = try await CustomerIntake(ports.numbers.customers, request)
        let id = try await intake.id(of: customer).get()
        (plan.intake, plan.newCustomer) = (intake, intake.missing[id])
        return id
    }

    private func outlineOrders(of plan: inout PortInPlan) async {
        await update(&plan, where: \.isPlanned) { group, plan in
            guard let request = group.orderRequest else { return }
            group.outline = try await orders.outline(plan.draftToCheck(of: group), to: plan.gaining, request)
        }
    }

    private func verifyPINs(of plan: inout PortInPlan, _ held: [TelephoneNumber: NumberRecord], _ caller: Caller) async
    {
        var trials: [(index: Int, trial: PortOrders.PINTrial)] = []
        for (index, group) in plan.groups.enumerated() {
            guard let outline = group.outline, let pin = group.draft.pin else { continue }
            let listed = outline.listed.map { WantedNumbers(numbers: $0, records: $0.map { held[$0] }) }
            trials.append((index, .init(pin: pin, listed: listed, request: outline.request)))
        }
        let answers = await orders.verify(trials.map(\.trial), for: plan.gaining, by: caller)
        for (index, answer) in zip(trials.map(\.index), answers) {
            switch answer {
            case .success(let wanted): plan.groups[index].wanted = wanted
            case .failure(let failure): plan.groups[index].outcome = .failure(failure)
            }
        }
    }

    private func check(
        order outline: PortOrders.Outline,
        of group: inout PortInPlan.Group,
        in plan: inout PortInPlan,
        _ routes: PortRouteCheck
    ) async throws(RequestFailure) {
        guard let wanted = group.wanted else { throw .unknown }
        let (report, place) = try await orders.plan(outline, for: wanted, routes)
        plan.obstacles.merge(report.obstacles) { $1 }
        group.numbers = report.numbers.filter { report.obstacles[$0] == nil }
        (group.losing, group.dueAt, group.routing) = (report.losing, place.dueAt, report.routing)
        (group.idle, group.ignoredFields) = (report.idle, report.ignoredFields)
        if group.draft.pin == nil, case .write(let order) = place.decide(current: nil, version: 0) {
            group.silence = order.silence
        }
    }

    /// Decides the port as if it had no PIN, which only the real request may try.
    private func check(
        portOf record: NumberRecord,
        of group: inout PortInPlan.Group,
        in plan: inout PortInPlan,
        _ routes: PortRouteCheck,
        _ request: RegistryRequest
    ) async throws(RequestFailure) {
        let (number, gaining, draft) = (record.number, plan.gaining, plan.draftToCheck(of: group))
        try refuse(ports.refusal(ofForm: draft.pin))
        var trial = request
        (trial.id, trial.expectedVersion) = (records.identifiers.requestID(), nil)
        let port = try await ports.command(
            porting: number,
            to: gaining,
            isSimple: plan.isSimple,
            draft.details,
            draft.routing.common,
            trial
        )
        switch port.decide(current: record, version: 0) {
        case .refuse(let refusal): (plan.obstacles[number], group.numbers) = ([refusal], [])
        case .write where draft.pin != nil && record.isIdle:
            (plan.obstacles[number], group.numbers) = ([.notAssigned], [])
        case .write(let next), .repeated(let next, _):
            let routing = PortOrderRouting(common: port.routing.applied(to: .none))
            try routes.require([number], with: routing)
            if draft.pin == nil { (group.dueAt, group.silence) = (next.port?.dueAt, next.port?.silence) }
            group.routing = routing
        }
    }
}

extension PortInPlan {
    /// A new customer is added only after the check.
    fileprivate func draftToCheck(of group: Group) -> PortOrderDraft {
        var draft = group.draft
        if newCustomer != nil { draft.routing.common.ignore(.customer) }
        return draft
    }

    fileprivate var pinLimit: WrongPINLimit {
        WrongPINLimit(wrong: groups.filter(\.hasWrongPIN).compactMap(\.draft.pin))
    }
}

extension PortInPlan.Group {
    /// Includes the numbers that are not portable, because that can change before the order is placed.
    fileprivate var wantedNumbers: [TelephoneNumber] { wanted?.numbers ?? draft.numbers ?? [] }

    mutating func note(_ port: PortRecord, isReplay: Bool) {
        (outcome, losing, self.isReplay) = (.success(.placed(port)), port.losing, isReplay)
        (dueAt, silence) = (port.dueAt, port.pin == nil ? port.silence : nil)
        if !port.isInNumber { numbers = port.numbers }
    }
}

extension PortOrders {
    package var portIns: PortIns { PortIns(orders: self) }
}
