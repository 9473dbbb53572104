import Hummingbird
import Numbering
import Registry
import RegistryHTTP

/// The page of a port, at `/numbers/{number}/port` and `/port-orders/{id}`.
struct PortPage: Sendable {
    let numbers: Numbers
    let portOrders: PortOrders
    let queue: PortQueue

    static let addresses: [(root: String, read: @Sendable (PageRequest) throws -> PortAddress)] = [
        ("/numbers/{number}/port", { .number(try $0.number()) }),
        ("/port-orders/{id}", { .order(try $0.identifier()) }),
    ]

    var handlers: [PageHandler] {
        Self.addresses.map { root, read in
            PageHandler(.get, root, .operation(.listPorts)) { try await show(read($0), $0) }
        }
            + [PageHandler(.get, "/port-orders/{id}/export", .operation(.listPorts), handle: export)]
    }

    func show(_ address: PortAddress, _ request: PageRequest, problem: Explanation? = nil) async throws -> Response {
        let (caller, site) = (try request.person(), request.site)
        let (shown, view): (ShownPort, PortDisplay?)
        switch address {
        case .number(let number):
            guard case .held(let entry) = try await numbers.show(number, caller: caller) else {
                throw problem ?? Explanation.notFound
            }
            if let port = entry.record.port, let order = port.order, problem == nil,
                port.showsDetails(to: caller) || caller.oversees(port.gaining) || caller.oversees(port.losing)
            {
                return request.redirect(PortAddress.order(order).path)
            }
            shown = ShownPort(entry, for: caller, at: request.now)
            view = PortDisplay(request, shown, entry)
        case .order(let id):
            let entry = try await portOrders.show(id, caller: caller)
            shown = ShownPort(entry)
            view = PortDisplay(request, shown, entry)
        }
        guard let view else { throw problem ?? Explanation.notFound }
        let (port, verdict) = (view.port, await queue.verdict(on: shown, for: caller))
        request.country.follow(number: port.allNumbers.first)
        var display: Display = view.display.merging(view.forms(problem: problem)) { $1 }
        display.merge(view.answers(to: verdict, at: shown.version)) { $1 }
        let own: Display =
            if let record = shown.number?.record { await self.display(of: record, view, caller, problem) } else {
                try await self.display(ofOrder: view, caller, problem)
            }
        display.merge(own) { $1 }
        (display["version"], display["reschedulings"]) = ("\(shown.version)", "\(port.reschedulings)")
        display["next"] = address.path
        (display["isPortOpen"], display["isPorted"]) = (port.state.isOpen, port.state == .completed)
        (display["reference"], display["remarks"]) = (port.reference ?? "", port.remarks ?? "")
        display["csr"] = PortDetailsDisplay.facts(port.details, besideVerdict: verdict != nil)
        display["verdict"] = verdict.map { PortVerdictDisplay.make($0, port.details, site) }
        display["routingFacts"] = PortRoutingForm(request: request).facts(port.routing, of: port.numbers)
        // Porting teams watch the page when the port is due.
        let isNear: Bool = port.state == .approved && port.dueAt < request.now.adding(milliseconds: 900_000)
        display["reload"] = port.state == .placing || port.state == .moving ? "1000" : isNear ? "5000" : ""
        display["timeline"] = PortTimelineDisplay(
            gaining: port.gaining,
            losing: port.losing,
            zone: view.zone,
            site: site
        )
        .display(await queue.timeline(of: shown, caller: caller))
        display["nextPort"] = await request.nextPort(after: address)
        display["noRoute"] = PortWarning.waitsForRoute(
            site.ports.unrouted(shown),
            at: site.carrier(port.gaining),
            terms: PageCountry.terms
        )
        .map { site.readable($0.detail) }
        display["siblings"] = try await siblings(of: port, at: address, request)
        return request.page("port-page", title: display["heading"] as? String ?? "", display, problem: problem)
    }

    /// The other ports that the gaining carrier started with the same list.
    private func siblings(of port: PortRecord, at address: PortAddress, _ request: PageRequest) async throws -> Display?
    {
        guard let list = port.list, request.may(.listPorts, .init(ocn: port.gaining)) else { return nil }
        var query = PortQueueQuery(view: .all, limit: PortIn.maximumGroups)
        (query.ocn, query.list) = (port.gaining, list)
        let others = try await queue.list(query, withVerdicts: false, caller: request.person()).entries.filter {
            $0.path != address.path
        }
        guard !others.isEmpty else { return nil }
        var rows = PortQueueDisplay(request, of: port.gaining)
        let isApart: Bool =
            port.state.isOpen
            && others.contains { ($0.state.isOpen || $0.state == .completed) && $0.dueAt != port.dueAt }
        return ["rows": rows.rows(others), "zoneNote": PortQueueDisplay.zoneNote(request.site), "isApart": isApart]
    }

    private func display(of record: NumberRecord, _ view: PortDisplay, _ caller: Caller, _ problem: Explanation?) async
        -> Display
    {
        let (port, site) = (view.port, view.site)
        var display: Display = [
            "heading": "Port of " + site.configuration.national(record.number),
            "number": site.numberDisplay(record.number),
        ]
        display["reversals"] = await PortReversalDisplay.openRequest(for: record, view.request)
        if display["reversals"] == nil { display["reversePath"] = view.reversePath(of: record) }
        display["ownCustomer"] = await queue.customers(of: [record.number], in: port, caller: caller)[record.number]
            .map(PortDetailsDisplay.customer)
        // A merger may have given the number to the gaining carrier since.
        if record.ocn != port.gaining {
            display["correction"] = view.resubmission(of: port.count == 0 ? [record.number] : [], problem: problem)
        }
        return display
    }

    private func display(ofOrder view: PortDisplay, _ caller: Caller, _ problem: Explanation?) async throws -> Display {
        let (order, request, site) = (view.port, view.request, view.site)
        let first = try request.query.read("from", "must be a row number") {
            Int($0).flatMap { (0...1_000_000) ~= $0 ? $0 : nil }
        }
        var display: Display = try await PortOrderNumbersDisplay(request: request, order: order).page(from: first ?? 0)
        (display["heading"], display["isOrder"]) = ("Port of " + PortWords.size(of: order), true)
        let corrections = await portOrders.corrections(of: order, caller: caller)
        display["correction"] = view.resubmission(of: corrections.uncorrected, problem: problem)
        display["original"] = order.corrects.map { PortAddress.order($0).path }
        display["corrections"] = corrections.orders.map { own -> Display in
            [
                "href": own.address.path, "size": PortWords.size(of: own), "tag": PortWords.tag(own.status),
                "stateText": PortWords.state(own.state),
            ]
        }
        guard let port = CompletedPort(order, at: request.now) else { return display }
        let reversals = await site.portReversals.reversals(about: order.address, caller: caller)
        display["reversals"] = reversals.map { PortReversalDisplay.row($0.record, request) }
        if !reversals.contains(where: { $0.record.state(at: request.now) == .requested }) {
            display["reversePath"] = PortReversalDisplay.requestPath(port, of: order.address, request)
        }
        return display
    }

    private func export(_ request: PageRequest) async throws -> Response {
        let caller = try request.person()
        let order = try await portOrders.show(request.identifier(), caller: caller).record
        let zone = request.site.ports.calendar(of: order).zone
        let lines = PortOrderNumbersDisplay(request: request, order: order).lines()
        let customers = await queue.customers(of: lines.map(\.number), in: order, caller: caller)
        let header = [
            "number", "port_status", "reason", "customer_name", "customer_reference", "order_id", "order_reference",
            "losing_ocn", "gaining_ocn", "foc_date", "lrn", "reachability", "cnam", "customer",
        ]
        let shared = [
            order.id.uuid, order.reference ?? "", "\(order.losing)", "\(order.gaining)", zone.clock(order.dueAt),
        ]
        let rows = lines.map { line -> [String] in
            let customer = customers[line.number]
            let own = [line.number.description, PortWords.state(line.state), line.reason]
            return own + [customer?.name ?? "", customer?.reference ?? ""] + shared
                + PortRoutingForm.cells(order.routing.own(of: line.number))
        }
        return TableDownload("port-order-" + order.id.uuid.prefix(8), columns: header, request).response(rows: rows)
    }
}
