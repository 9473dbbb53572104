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

    var routes: [PageRoute] {
        Self.addresses.map { root, read in
            PageRoute(.get, root, .operation(.listPorts)) { try await show(read($0), $0) }
        }
            + [PageRoute(.get, "/port-orders/{id}/export", .operation(.listPorts), handle: export)]
    }

    func show(_ address: PortAddress, _ request: PageRequest, problem: Explanation? = nil) async throws -> Response {
        let (caller, site) = (try request.person(), request.site)
        var model: Model
        let (desk, shown, timeline): (PortDeskModel, ShownPort, PortTimeline)
        switch address {
        case .number(let number):
            guard case .held(let entry) = try await numbers.show(number, caller: caller),
                var card = PortModel(request, entry, next: address.path)
            else { throw problem ?? Explanation.notFound }
            if let order = card.port.order, problem == nil,
                card.port.showsDetails(to: caller) || caller.oversees(card.port.gaining)
                    || caller.oversees(card.port.losing)
            {
                return request.redirect(PortAddress.order(order).path)
            }
            (shown, timeline) = (
                ShownPort(entry, for: caller, at: request.now), await queue.timeline(of: entry, caller: caller)
            )
            desk = try PortDeskModel(request, address, shown, entry)
            (card.isOwnPage, card.portNow) = (true, desk.portNow)
            model = await self.model(of: card, request, caller)
        case .order(let id):
            let entry = try await portOrders.show(id, caller: caller)
            (shown, timeline) = (ShownPort(entry), await queue.timeline(of: entry, caller: caller))
            desk = try PortDeskModel(request, address, shown, entry)
            model = try await self.model(of: entry, desk, request, problem)
        }
        let port: PortRecord = desk.port
        model.merge(desk.model(problem: problem)) { $1 }
        model["timeline"] = PortTimelineModel(gaining: port.gaining, losing: port.losing, zone: desk.zone, site: site)
            .model(timeline)
        model["nextPort"] = await request.nextPort(after: address)
        model["noRoute"] = PortWarning.waitsForRoute(
            site.ports.unrouted(shown),
            at: site.carrier(port.gaining),
            terms: PageCountry.terms
        )
        .map { site.readable($0.detail) }
        model["siblings"] = try await siblings(of: port, at: address, request)
        return request.page("port-page", title: model["heading"] as? String ?? "", model, problem: problem)
    }

    /// The other ports that the gaining carrier started with the same list.
    private func siblings(of port: PortRecord, at address: PortAddress, _ request: PageRequest) async throws -> Model? {
        guard let list = port.list, request.may(.listPorts, .init(ocn: port.gaining)) else { return nil }
        var query = PortQueueQuery(view: .all, limit: PortIn.maximumGroups)
        (query.ocn, query.list) = (port.gaining, list)
        let others = try await queue.list(query, withVerdicts: false, caller: request.person()).entries.filter {
            $0.path != address.path
        }
        guard !others.isEmpty else { return nil }
        var rows = PortQueueModel(request, of: port.gaining)
        let isApart: Bool =
            port.state.isOpen
            && others.contains { ($0.state.isOpen || $0.state == .completed) && $0.dueAt != port.dueAt }
        return ["rows": rows.rows(others), "zoneNote": PortQueueModel.zoneNote(request.site), "isApart": isApart]
    }

    private func model(of card: PortModel, _ request: PageRequest, _ caller: Caller) async -> Model {
        let (record, port) = (card.entry.record, card.port)
        var model: Model = card.model
        (model["heading"], model["cardID"]) = ("Port of " + request.site.configuration.national(record.number), "port")
        model["openReversal"] = await PortReversalModel.openRequest(for: record, request)
        if model["verdict"] == nil, let own = record.asPort(at: request.now),
            let customer = await queue.customers(of: [record.number], in: own, caller: caller)[record.number]
        {
            model["ownCustomer"] = PortDetailsModel.customer(customer)
        }
        model["routingFacts"] = PortRoutingForm(request: request).facts(port.routing(for: caller))
        // A merger may have given the number to the gaining carrier since.
        guard record.ocn != port.gaining else { return model }
        let refusal: Refusal? = request.site.ports.refusal(of: .resubmit(), on: card.entry, caller: caller)
        guard refusal == nil || port.needsCorrection && request.may(.resubmitPort, .init(ocn: port.gaining)) else {
            return model
        }
        var form: Model = PortDetailsModel.fields(request.form, otherwise: port.details.readable)
        form["obstacle"] = refusal.map { Explanation($0, site: request.site).title } ?? ""
        (form["canDismiss"], form["wasStopped"]) = (
            port.needsCorrection, port.needsCorrection && port.state == .cancelled
        )
        // A port that is still open has a form of its own for the routing.
        if !port.isOpen {
            form["routingForm"] = PortRoutingForm(request: request).model(
                to: port.gaining,
                request.form,
                otherwise: port.routing(for: caller)
            )
        }
        model["correction"] = form
        return model
    }

    private func model(
        of entry: Versioned<PortRecord>,
        _ desk: PortDeskModel,
        _ request: PageRequest,
        _ problem: Explanation?
    ) async throws -> Model {
        let (order, caller) = (entry.record, try request.person())
        let first = try request.query.read("from", "must be a row number") {
            Int($0).flatMap { (0...1_000_000) ~= $0 ? $0 : nil }
        }
        let (shown, verdict) = (
            PortOrderModel(request: request, order: order, zone: desk.zone), await queue.verdict(on: order, for: caller)
        )
        var model = try await shown.page()
        model.merge(try await PortOrderNumbersModel(request: request, order: order).page(from: first ?? 0)) { $1 }
        model.merge(try shown.choices(at: entry.version, verdict: verdict, portNow: desk.portNow)) { $1 }
        model.merge(shown.model(of: await portOrders.corrections(of: order, caller: caller))) { $1 }
        (model["version"], model["reschedulings"]) = ("\(entry.version)", "\(order.reschedulings)")
        model["csr"] = PortDetailsModel.facts(order.details, besideVerdict: verdict != nil)
        model["verdict"] = verdict.map { PortVerdictModel.make($0, order.details, request.site) }
        model["isPicking"] = problem != nil && request.form.flag(PortStepPages.pickingField)
        return model
    }

    private func export(_ request: PageRequest) async throws -> Response {
        let caller = try request.person()
        let order = try await portOrders.show(request.identifier(), caller: caller).record
        let zone = portOrders.zone(of: order)
        let lines = PortOrderNumbersModel(request: request, order: order).lines()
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

extension PortAddress {
    /// The path of the port's page.
    var path: String {
        switch self {
        case .number(let number): "/numbers/\(number)/port"
        case .order(let id): "/port-orders/" + id.uuid
        }
    }
}
