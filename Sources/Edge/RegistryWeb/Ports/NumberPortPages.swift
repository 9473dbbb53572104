import Formats
import Hummingbird
import Numbering
import Registry
import RegistryHTTP

/// `/numbers/{number}/pin` and `/numbers/{number}/port/...`: the porting forms of a number's page.
struct NumberPortPages: Sendable {
    let ports: Ports
    /// The number page, which is shown again with the error if a form fails.
    let page: NumberPages
    /// The port's own page, which is shown instead if the form was on it.
    let portPage: SinglePortPages

    private static let root = "/numbers/{number}"

    var routes: [PageRoute] {
        [
            PageRoute(.post, Self.root + "/pin", .operation(.setPIN), handle: setPIN),
            PageRoute(.post, Self.root + "/pin/clear", .operation(.clearPIN), handle: clearPIN),
            PageRoute(.post, Self.root + "/port/hand-over", .operation(.handOverNumber), handle: handOver),
            PageRoute(.post, Self.root + "/port/routing", .operation(.requestPort), handle: setRouting),
            step("approve", .approvePort) { _ in .approve(dueAt: nil) },
            step("reject", .rejectPort) { .reject(try Self.cause($0, for: \.permitsRejection, otherwise: "Dispute")) },
            step("dispute", .disputePort) { .dispute(try Self.cause($0, for: \.permitsConflict, otherwise: "Reject")) },
            step("cancel", .cancelPort) { _ in .cancel },
            step("restore", .restorePort) { _ in .restore },
            step("resubmit", .resubmitPort) { _ in .resubmit },
        ]
    }

    // MARK: - PIN

    /// The PIN appears only in the response to the form that created it, never in a URL or on a page that can be
    /// reopened.
    private func setPIN(_ request: PageRequest) async throws -> Response {
        let number = try request.number()
        return try await request.failing(on: page.show) {
            var chosen: PINText?
            if request.form["mode"] == "set" {
                chosen = try PINText(request.form["pin"] ?? "")
            }
            let issued = try await ports.setPIN(of: number, chosen: chosen, request.command())
            return request.page(
                "pin",
                title: "Porting \(PageCountry.pin)",
                [
                    "number": request.site.numberModel(number), "pin": issued.pin?.text ?? "",
                    "isShown": issued.pin != nil, "isChosen": issued.kind == .chosen,
                    "expires": request.site.timeModel(issued.expiresAt),
                    "coolingHours": issued.cooling > 0 ? "\(issued.cooling / 3_600_000)" : "",
                ]
            )
        }
    }

    private func clearPIN(_ request: PageRequest) async throws -> Response {
        try await change(request, done: "The \(PageCountry.pin) no longer works.") { number in
            try await ports.clearPIN(of: number, request.command())
        }
    }

    // MARK: - Ports

    private func step(
        _ verb: String,
        _ operation: Numbering.Operation,
        _ step: @escaping @Sendable (PageRequest) throws -> MovePort.Step
    ) -> PageRoute {
        PageRoute(.post, Self.root + "/port/" + verb, .operation(operation)) { request in
            try await change(request) { number in
                let details = operation == .resubmitPort ? try request.portDetails() : nil
                let (step, remarks) = (try step(request), request.form["remarks"])
                var routing = PortRouting.Changes.none
                if operation == .resubmitPort { routing = try await PortRoutingForm(request: request).changes() }
                let command = try request.command()
                return try await ports.move(
                    of: number,
                    step,
                    details: details,
                    routing: routing,
                    remarks: remarks,
                    command
                )
            }
        }
    }

    private func setRouting(_ request: PageRequest) async throws -> Response {
        try await change(request, done: "The routing was saved.") { number in
            let changes = try await PortRoutingForm(request: request).changes()
            return try await ports.setRouting(of: number, changes, request.command())
        }
    }

    /// One list has the reasons for both buttons.
    private static func cause(_ request: PageRequest, for fits: (PortCause) -> Bool, otherwise verb: String) throws
        -> PortCause
    {
        let cause = try request.form.choice("cause", among: PortCause.allCases)
        guard fits(cause) else {
            throw Explanation.field(
                "cause",
                "is one to \(verb.lowercased()) the port. Choose \(verb) port, or another reason"
            )
        }
        return cause
    }

    private func handOver(_ request: PageRequest) async throws -> Response {
        try await change(request) { number in
            guard let ocn = try request.ocn("ocn") else { throw Explanation.field("ocn", "is required") }
            return try await ports.handOver(number, to: ocn, request.command())
        }
    }

    /// Applies the change and returns to the form's page with a notice of the port's new status.
    private func change(
        _ request: PageRequest,
        done: String? = nil,
        _ change: (TelephoneNumber) async throws -> Versioned<NumberRecord>
    ) async throws -> Response {
        let number = try request.number()
        let isOnPortPage = request.form["next"] == SinglePortPages.path(number)
        let show = isOnPortPage ? portPage.show : page.show
        return try await request.failing(on: show) {
            let zone = ports.calendar(of: number).zone
            let entry = try await request.explaining(reader: request.caller, zone: zone) { try await change(number) }
            let port = entry.record.port
            return request.redirect(
                afterPortChange: isOnPortPage ? SinglePortPages.path(number) : "/numbers/\(number)",
                notice: done ?? port.map { PortWords.result(of: $0, number, request.site) } ?? "The number has no port."
            )
        }
    }
}
