import Numbering

/// Ports a list of numbers from any carriers, with one port or order for each group of them.
package struct PortIns: Sendable {
    let orders: PortOrders
    var ports: Ports { orders.ports }
    var records: Records { orders.records }

    /// A column of other codes must not use up the wrong PINs that a carrier has for an hour.
    private static let wrongPINLimit = 5

    /// Says what would happen. This verifies the PIN of an order, and counts it if it is wrong.
    package func check(_ portIn: PortIn, _ request: RegistryRequest) async -> Answer<PortInPlan> {
        guard let gaining = portIn.draft.ocn ?? request.caller.carrier else { return .rejected(.field(.missingOCN)) }
        let caller = request.caller
        let resource = AuthorizationTable.Resource(
            ocn: gaining,
            number: portIn.draft.numbers?.first,
            customer: caller.customer
        )
        if let denial = records.denial(of: .requestPort, caller: caller, resource: resource) {
            return .rejected(denial)
        }
        return await records.deciding(for: gaining) {
            let carrier = records.tables.ocn(gaining)?.record
            if let refusal = carrier.refusalAsHolder(gaining) ?? carrier?.refusal(ofPortBy: caller) {
                return .rejected(refusal)
            }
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
            await eachGroup(of: &plan) { group, plan in
                var draft = group.draft
                if plan.newCustomer != nil { draft.routing.common.ignore(.customer) }
                if case .order(let order)? = group.stage {
                    (group.routing, group.unrouted, group.idle) = (
                        order.routing, ports.routes.unrouted(in: order), ports.routes.idle(in: order)
                    )
                } else if case .port(let port)? = group.stage {
                    group.routing.common = port.routing(for: caller)
                    if held[group.numbers[0]].map({ ports.lacksRoute(afterPortOf: $0) }) == true {
                        group.unrouted = group.numbers
                    }
                } else if let own = group.orderRequest {
                    try await check(order: draft, of: &group, in: &plan, own)
                } else if let record = held[group.numbers[0]] {
                    try await check(portOf: record, draft, of: &group, in: &plan, request)
                }
                group.routingNumbers = ports.routes.routingNumbers(
                    of: group.numbers,
                    portedTo: gaining,
                    with: group.routing
                )
            }
            plan.groups.removeAll { $0.numbers.isEmpty && $0.isPlanned }
            return .done(plan, isReplay: false)
        }
    }

    /// Carries out a plan that `check` returned for the same request. Each group succeeds or fails on its own.
    package func place(_ checked: PortInPlan, _ request: RegistryRequest) async -> Answer<PortInPlan> {
        if let intake = checked.intake, await !intake.add(Array(intake.missing.keys)).failed.isEmpty { return .unknown }
        var plan = checked
        await eachGroup(of: &plan) { group, plan in
            let draft = group.draft
            guard let own = group.orderRequest else {
                let answer = await ports.request(
                    of: group.numbers[0],
                    to: plan.gaining,
                    pin: draft.pin,
                    isSimple: plan.isSimple,
                    details: draft.details,
                    routing: draft.routing.common,
                    request
                )
                guard let port = try answer.value().record.port else { throw RequestFailure.unknown }
                return group.note(port, isReplay: answer.isReplay)
            }
            let answer = await orders.place(draft, own)
            let report = try answer.value()
            plan.obstacles.merge(report.obstacles) { $1 }
            guard let order = report.order?.record else {
                throw RequestFailure.rejected(report.obstacles.min { $0.key < $1.key }?.value.first ?? .notAssigned)
            }
            group.note(order, isReplay: answer.isReplay)
        }
        return .done(plan, isReplay: plan.groups.allSatisfy(\.outcome.isReplay))
    }

    /// Takes a step for one group after the other, and notes a failure in its group.
    private func eachGroup(
        of plan: inout PortInPlan,
        _ step: (inout PortInPlan.Group, inout PortInPlan) async throws -> Void
    ) async {
        for (index, var group) in plan.groups.enumerated() {
            let outcome = await Answer.of {
                if let pin = group.draft.pin, !group.isPlaced {
                    let wrong = plan.groups.filter(\.hasWrongPIN).map(\.draft.pin)
                    let untried = { FieldError(field: "pin", value: "", rule: "was not tried, because " + $0) }
                    if pin.kind == .chosen, wrong.contains(pin) { throw untried("it was wrong for another number") }
                    if wrong.count >= Self.wrongPINLimit {
                        throw untried("\(Self.wrongPINLimit) others in the list were wrong")
                    }
                }
                try await step(&group, &plan)
                return group.outcome
            }
            group.outcome = outcome
            plan.groups[index] = group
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

    private func check(
        order draft: PortOrderDraft,
        of group: inout PortInPlan.Group,
        in plan: inout PortInPlan,
        _ request: RegistryRequest
    ) async throws(RequestFailure) {
        let (report, place) = try await orders.plan(draft, to: plan.gaining, request)
        plan.obstacles.merge(report.obstacles) { $1 }
        group.numbers = report.numbers.filter { report.obstacles[$0] == nil }
        (group.losing, group.dueAt, group.routing) = (report.losing, place.dueAt, report.routing)
        (group.unrouted, group.idle, group.ignoredFields) = (report.unrouted, report.idle, report.ignoredFields)
        if draft.pin == nil, case .write(let order) = place.decide(current: nil, version: 0) {
            group.silence = order.silence
        }
    }

    /// Decides the port as if it had no PIN, which only the real request may try.
    private func check(
        portOf record: NumberRecord,
        _ draft: PortOrderDraft,
        of group: inout PortInPlan.Group,
        in plan: inout PortInPlan,
        _ request: RegistryRequest
    ) async throws(RequestFailure) {
        let (number, gaining) = (record.number, plan.gaining)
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
            if let refusal = await ports.routes.refusal(ofPorting: [number], to: gaining, with: routing) {
                throw .rejected(refusal)
            }
            if draft.pin == nil { (group.dueAt, group.silence) = (next.port?.dueAt, next.port?.silence) }
            group.routing = routing
            group.unrouted = ports.routes.unrouted([number], portedTo: gaining, with: group.routing)
        }
    }
}

extension PortInPlan.Group {
    mutating func note(_ port: NumberPort, isReplay: Bool) {
        (outcome, losing) = (.done(.port(port), isReplay: isReplay), port.losing)
        (dueAt, silence) = (port.dueAt, port.hasPIN ? nil : port.silence)
    }

    mutating func note(_ order: PortOrderRecord, isReplay: Bool) {
        (outcome, losing, numbers) = (.done(.order(order), isReplay: isReplay), order.losing, order.numbers)
        (dueAt, silence) = (order.dueAt, order.pin == nil ? order.silence : nil)
    }
}

extension PortOrders {
    package var portIns: PortIns { PortIns(orders: self) }
}
