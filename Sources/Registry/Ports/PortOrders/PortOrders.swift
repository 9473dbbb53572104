import Numbering
import Replication
import Synchronization
import Wire

/// Manages port orders, which port many numbers from one carrier to another at the same time.
public final class PortOrders: Sendable {
    let records: Records
    let ports: Ports
    /// The orders whose numbers this node is binding.
    let binding: Mutex<Set<Identifier>> = Mutex([])
    var portOrderBook: PortOrderBook { ports.portOrderBook }

    init(records: Records, ports: Ports) {
        self.records = records
        self.ports = ports
    }

    // MARK: - Placing

    /// A draft's report, and the command that places the draft if there is a losing carrier.
    typealias Plan = (report: PortOrderReport, place: PlacePortOrder)

    /// A draft that has passed the checks that need neither its numbers' records nor its PIN.
    struct Outline: Sendable {
        let draft: PortOrderDraft
        let gaining: OCN
        let request: RegistryRequest
        let listed: [TelephoneNumber]?
        fileprivate let routing: PortOrderRouting.Changes
        fileprivate var routed: Plan?
    }

    func outline(_ draft: PortOrderDraft, to gaining: OCN, _ request: RegistryRequest) async throws(RequestFailure)
        -> Outline
    {
        let listed = draft.numbers.map { [TelephoneNumber].sortedOnce($0) }
        let place = place(draft, listed ?? [], to: gaining, from: gaining, request)
        try refuse(place.refusal(at: records.now))
        let rows = await ports.numbers.customers.withoutStrangers(
            draft.routing,
            count: listed?.count,
            at: gaining,
            for: request.caller
        )
        let own = await ports.routes.withoutLosingValues(rows, gaining: gaining)
        var outline = Outline(draft: draft, gaining: gaining, request: request, listed: listed, routing: own)
        // Refuse a routing before reading thousands of numbers or trying a PIN, unless only the PIN knows the numbers.
        if let listed { outline.routed = try await routed(listed, in: outline) }
        return outline
    }

    private func routed(_ numbers: [TelephoneNumber], in outline: Outline) async throws(RequestFailure) -> Plan {
        if let routed = outline.routed { return routed }
        let (gaining, caller) = (outline.gaining, outline.request.caller)
        var place = place(outline.draft, numbers, to: gaining, from: gaining, outline.request)
        place.routing = try await ports.prepared(outline.routing, for: numbers, to: gaining, isRetry: false, caller)
        return try plan(place, correcting: outline.draft.corrects)
    }

    func plan(_ outline: Outline, for wanted: WantedNumbers, _ routes: PortRouteCheck) async throws(RequestFailure)
        -> Plan
    {
        let (draft, gaining) = (outline.draft, outline.gaining)
        var checked = try await routed(wanted.numbers, in: outline)
        if wanted.pinHash != nil {
            checked.place.policy = await ports.numbers.customers.protecting(wanted.records, under: checked.place.policy)
        }
        if draft.dueAt == nil {
            let pinned = wanted.pinHash.map { hash in wanted.records.compactMap(\.self).filter { $0.pin?.hash == hash }
            }
            checked.place.dueAt = checked.place.earliestDueDate(pinned: pinned)
        }
        var report = report(of: wanted, draft, checked.place)
        report.routing = checked.report.routing
        checked.place.hasIdleNumbers = !report.idle.isEmpty
        checked.place.losing = report.losing ?? gaining
        let portable = report.numbers.filter { report.obstacles[$0] == nil }
        try routes.require(portable, with: report.routing)
        report.ignoredFields = outline.routing.ignoredFields
        return (report, checked.place)
    }

    /// Checks the routing of an order, and returns a report that has nothing else.
    private func plan(_ place: PlacePortOrder, correcting earlier: PortRecord?) throws(RequestFailure) -> Plan {
        let numbering = records.tables.policy.numbering
        let countries = Set(place.numbers.map { numbering.plan(of: $0)?.code ?? 1 })
        guard countries.count <= 1 else {
            let rule = "must all be in one country, because each has its own deadlines; place one order for each"
            throw .invalid("numbers", rule: rule)
        }
        var plan: Plan = (PortOrderReport(), place)
        if var inherited = earlier?.routing(forCorrecting: place.numbers) {
            let removed = ports.numbers.customers.removed(among: inherited.customers)
            // A number whose own customer is gone must not go to the order's, so each of the others gets that as its own.
            if let common = inherited.common.customer, !removed.subtracting([common]).isEmpty {
                inherited = PortOrderRouting(common: inherited.common, numbers: place.numbers) { [inherited] number in
                    var own = inherited.own(of: number)
                    own.customer = own.customer ?? common
                    return own
                }
                inherited.common.customer = nil
            }
            inherited.updateValues { if $0.customer.map(removed.contains) == true { $0.customer = nil } }
            plan.place.inheritedRouting = inherited
        }
        guard place.routing != .none || plan.place.inheritedRouting != .none else {
            return plan
        }
        switch plan.place.decide(current: nil, version: 0) {
        case .refuse(let refusal): throw .rejected(refusal)
        case .write(let order), .repeated(let order, _):
            if !order.routing.columns.isEmpty, let refusal = order.refusalOfRouting(replacing: .none) {
                throw .rejected(refusal)
            }
            plan.report.routing = order.visible(to: place.context.caller).routing
            return plan
        }
    }

    /// Answers a retry. The numbers may already be bound or ported, so only the order shows what the request did.
    func replay(_ draft: PortOrderDraft, to gaining: OCN, from losing: OCN, _ request: RegistryRequest)
        async throws(RequestFailure) -> PortOrderReport
    {
        let key = RegisterKeys.key(portOrder: Self.id(of: request))
        let again = place(draft, .sortedOnce(draft.numbers ?? []), to: gaining, from: losing, request)
        return PortOrderReport(order: try await records.shown(records.run(key, again.decide), at: key, to: request))
    }

    /// Places an order for the numbers that a port-in has read, which are checked again as they are bound. If one isn't
    /// portable and can't be left out, the report has no order.
    func place(
        _ draft: PortOrderDraft,
        of wanted: WantedNumbers,
        to gaining: OCN,
        _ routes: PortRouteCheck,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> PortOrderReport {
        var wanted: WantedNumbers = wanted
        // A PIN can be replaced while the list's other ones are compared.
        if wanted.pinHash != nil { wanted.records = try await portOrderBook.latest(wanted.numbers) }
        var (report, place) = try await plan(outline(draft, to: gaining, request), for: wanted, routes)
        guard report.losing != nil, report.obstacles.count < report.numbers.count,
            draft.leavesOut || report.obstacles.isEmpty
        else {
            // Another attempt of this request may have bound the numbers meanwhile.
            let placed = try await records.read(RegisterKeys.key(portOrder: place.id), as: PortRecord.self)
            guard let placed else { return report }
            return try await replay(draft, to: gaining, from: placed.losing, request)
        }
        place.pin = report.pin
        for (number, obstacles) in report.obstacles {
            place.unportable[obstacles[0].code, default: []].append(number)
        }
        if case .write(let order) = place.decide(current: nil, version: 0),
            order.content(over: nil).count > PortRecord.byteLimit
        {
            let rule = "span too many ranges for one order; split them into several orders with the same due date"
            throw .invalid("numbers", value: "\(place.numbers.count)", rule: rule)
        }
        let entry = try await records.run(RegisterKeys.key(portOrder: place.id), place.decide)
        // Other nodes continue binding the numbers to the order if this node fails or loses its quorum.
        let bound = try? await bind(entry)
        report.order = (bound ?? entry).visible(to: place.context.caller)
        report.order?.isReplay = entry.isReplay
        return report
    }

    static func id(of request: RegistryRequest) -> Identifier { Identifier("port order", of: request) }

    private func place(
        _ draft: PortOrderDraft,
        _ numbers: [TelephoneNumber],
        to gaining: OCN,
        from losing: OCN,
        _ request: RegistryRequest
    ) -> PlacePortOrder {
        var place = PlacePortOrder(
            context: records.context(request),
            id: Self.id(of: request),
            gaining: gaining,
            gainingRecord: records.tables.ocn(gaining)?.record,
            losing: losing,
            numbers: numbers,
            // The earliest date depends on the numbers' records.
            dueAt: draft.dueAt ?? records.now.adding(days: 1),
            reference: draft.reference,
            details: draft.details,
            remarks: draft.remarks,
            policy: ports.policy,
            calendar: ports.calendar(ofOrder: numbers)
        )
        (place.corrects, place.list) = (draft.corrects?.id, draft.list)
        place.isDueAtEarliest = draft.dueAt == nil
        place.routing = draft.routing
        // The PIN's validity is known only after the PIN has been checked.
        if draft.pin != nil { place.pin = VerifiedPIN(hash: nil, coolsUntil: .epoch) }
        place.isWholePIN = draft.pin != nil && draft.numbers == nil
        return place
    }

    // MARK: - Reading

    /// Returns a port order, limited to the parts that the caller may see. The gaining and losing carriers, system
    /// administrators and auditors can read a port order.
    package func show(_ id: Identifier, caller: Caller) async throws(RequestFailure) -> Versioned<PortRecord> {
        let entry = try await PortRecord.latest(id, in: records)
        guard mayRead(entry.record, caller) else { throw .rejected(.notFound) }
        return entry.visible(to: caller)
    }

    /// Returns the plan of an order's numbers, if the caller can route them.
    package func plan(of id: Identifier, for caller: Caller) async -> NumberingPlan? {
        guard let order = try? await records.read(RegisterKeys.key(portOrder: id), as: PortRecord.self),
            caller.mayRoutePort(to: order.gaining)
        else { return nil }
        return order.numbers.first.flatMap(records.tables.policy.plan(of:))
    }

    func mayRead(_ order: PortRecord, _ caller: Caller) -> Bool {
        [order.gaining, order.losing].contains {
            records.denial(of: .listPorts, caller: caller, resource: .init(ocn: $0)) == nil
        }
    }
}
