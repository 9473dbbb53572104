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
        let (shown, view): (ShownPort, PortModel?)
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
            view = PortModel(request, shown, entry)
        case .order(let id):
            let entry = try await portOrders.show(id, caller: caller)
            shown = ShownPort(entry)
            view = PortModel(request, shown, entry)
        }
        guard let view else { throw problem ?? Explanation.notFound }
        let (port, verdict) = (view.port, await queue.verdict(on: shown, for: caller))
        request.country.follow(number: port.allNumbers.first)
        var model: Model = view.model.merging(view.forms(problem: problem)) { $1 }
        model.merge(view.answers(to: verdict, at: shown.version)) { $1 }
        let own: Model =
            if let record = shown.number?.record { await self.model(of: record, view, caller, problem) } else {
                try await self.model(ofOrder: view, caller, problem)
            }
        model.merge(own) { $1 }
        (model["version"], model["reschedulings"]) = ("\(shown.version)", "\(port.reschedulings)")
        model["next"] = address.path
        (model["isPortOpen"], model["isPorted"]) = (port.state.isOpen, port.state == .completed)
        (model["reference"], model["remarks"]) = (port.reference ?? "", port.remarks ?? "")
        model["csr"] = PortDetailsModel.facts(port.details, besideVerdict: verdict != nil)
        model["verdict"] = verdict.map { PortVerdictModel.make($0, port.details, site) }
        model["routingFacts"] = PortRoutingForm(request: request).facts(port.routing, of: port.numbers)
        // Porting teams watch the page when the port is due.
        let isNear: Bool = port.state == .approved && port.dueAt < request.now.adding(milliseconds: 900_000)
        model["reload"] = port.state == .placing || port.state == .moving ? "1000" : isNear ? "5000" : ""
        model["timeline"] = PortTimelineModel(gaining: port.gaining, losing: port.losing, zone: view.zone, site: site)
            .model(await queue.timeline(of: shown, caller: caller))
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

    private func model(of record: NumberRecord, _ view: PortModel, _ caller: Caller, _ problem: Explanation?) async
        -> Model
    {
        let (port, site) = (view.port, view.site)
        var model: Model = [
            "heading": "Port of " + site.configuration.national(record.number),
            "number": site.numberModel(record.number),
        ]
        model["reversals"] = await PortReversalModel.openRequest(for: record, view.request)
        if model["reversals"] == nil { model["reversePath"] = view.reversePath(of: record) }
        model["ownCustomer"] = await queue.customers(of: [record.number], in: port, caller: caller)[record.number]
            .map(PortDetailsModel.customer)
        // A merger may have given the number to the gaining carrier since.
        if record.ocn != port.gaining {
            model["correction"] = view.resubmission(of: port.count == 0 ? [record.number] : [], problem: problem)
        }
        return model
    }

    private func model(ofOrder view: PortModel, _ caller: Caller, _ problem: Explanation?) async throws -> Model {
        let (order, request, site) = (view.port, view.request, view.site)
        let first = try request.query.read("from", "must be a row number") {
            Int($0).flatMap { (0...1_000_000) ~= $0 ? $0 : nil }
        }
        var model: Model = try await PortOrderNumbersModel(request: request, order: order).page(from: first ?? 0)
        (model["heading"], model["isOrder"]) = ("Port of " + PortWords.size(of: order), true)
        let corrections = await portOrders.corrections(of: order, caller: caller)
        model["correction"] = view.resubmission(of: corrections.uncorrected, problem: problem)
        model["original"] = order.corrects.map { PortAddress.order($0).path }
        model["corrections"] = corrections.orders.map { own -> Model in
            [
                "href": own.address.path, "size": PortWords.size(of: own), "tag": PortWords.tag(own.status),
                "stateText": PortWords.state(own.state),
            ]
        }
        guard let port = CompletedPort(order, at: request.now) else { return model }
        let reversals = await site.portReversals.reversals(about: order.address, caller: caller)
        model["reversals"] = reversals.map { PortReversalModel.row($0.record, request) }
        if !reversals.contains(where: { $0.record.state(at: request.now) == .requested }) {
            model["reversePath"] = PortReversalModel.requestPath(port, of: order.address, request)
        }
        return model
    }

    private func export(_ request: PageRequest) async throws -> Response {
        let caller = try request.person()
        let order = try await portOrders.show(request.identifier(), caller: caller).record
        let zone = request.site.ports.calendar(of: order).zone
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
