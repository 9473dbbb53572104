import Hummingbird
import Numbering
import Registry
import RegistryHTTP

/// The forms of `PortDeskModel`, below the page of a single port and of an order.
struct PortAmendmentPages: Sendable {
    let ports: Ports
    /// The pages that are shown again with the error if a form fails.
    let single: SinglePortPages
    let order: PortOrderPages

    private typealias Reader = @Sendable (PageRequest) throws -> AmendPort.Step

    var routes: [PageRoute] {
        let steps: [(verb: String, operation: Numbering.Operation, read: Reader)] = [
            ("remark", .listPorts, { .remark($0.form["text"] ?? "") }),
            ("correct", .requestPort, { .correct(try $0.portDetails()) }),
            ("now", .requestPort, { _ in .portNow }),
        ]
        // An order's own page reschedules it.
        let move = singleRoute("move", .listPorts) { .move(to: try $0.dueAt(in: ports.calendar(of: $0.number()).zone)) }
        return steps.map { singleRoute($0.verb, $0.operation, $0.read) }
            + steps.map { orderRoute($0.verb, $0.operation, $0.read) } + [move]
    }

    private func singleRoute(_ verb: String, _ operation: Numbering.Operation, _ read: @escaping Reader) -> PageRoute {
        PageRoute(.post, "/numbers/{number}/port/" + verb, .operation(operation)) { request in
            try await request.failing(on: single.show) {
                let (number, step, site) = (try request.number(), try read(request), request.site)
                let zone = ports.calendar(of: number).zone
                let port = try await request.explaining(reader: request.caller, zone: zone) {
                    try await ports.amend(portOf: number, step, request.command()).record.port
                }
                let notice = Self.notice(step) ?? port.map { Self.result(of: step, on: $0, number, zone, site) }
                return request.redirect(afterPortChange: SinglePortPages.path(number), notice: notice ?? "")
            }
        }
    }

    private func orderRoute(_ verb: String, _ operation: Numbering.Operation, _ read: @escaping Reader) -> PageRoute {
        PageRoute(.post, "/port-orders/{id}/" + verb, .operation(operation)) { request in
            let id = try request.identifier()
            return try await request.failing(on: order.show) {
                let step = try read(request)
                let shown = try await order.portOrders.show(id, caller: request.person()).record
                _ = try await request.explaining(zone: order.portOrders.zone(of: shown)) {
                    try await ports.amend(order: id, step, request.command())
                }
                let notice = Self.notice(step) ?? "The numbers port in one minute."
                return request.redirect(afterPortChange: "/port-orders/" + id.uuid, notice: notice)
            }
        }
    }

    /// What a new date or *Port now* has done to a single port.
    private static func result(
        of step: AmendPort.Step,
        on port: NumberPort,
        _ number: TelephoneNumber,
        _ zone: CivilZone,
        _ site: Site
    ) -> String {
        guard case .move = step else { return PortWords.result(of: port, number, site) }
        if port.proposedDueAt != nil, let losing = port.losing { return PortWords.dateProposed(to: losing, site) }
        return "The port is due on \(site.deadline(port.dueAt, zone))."
    }

    private static func notice(_ step: AmendPort.Step) -> String? {
        switch step {
        case .remark: "Your remark was added."
        case .correct: "The details were saved."
        case .move, .portNow: nil
        }
    }
}
