import Formats
import Hummingbird
import Numbering
import Registry
import RegistryHTTP

/// `/numbers/{number}/pin` and `/port/hand-over`: the forms of a number's page that are no step of a port.
struct NumberPortPages: Sendable {
    let ports: Ports
    /// The number page, which is shown again with the error if a form fails.
    let page: NumberPages

    private static let root = "/numbers/{number}"

    var handlers: [PageHandler] {
        [
            PageHandler(.post, Self.root + "/pin", .operation(.setPIN), handle: setPIN),
            PageHandler(.post, Self.root + "/pin/clear", .operation(.clearPIN), handle: clearPIN),
            PageHandler(.post, Self.root + "/port/hand-over", .operation(.handOverNumber), handle: handOver),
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
                    "number": request.site.numberDisplay(number), "pin": issued.pin?.text ?? "",
                    "isShown": issued.pin != nil, "isChosen": issued.kind == .chosen,
                    "expires": request.site.timeDisplay(issued.expiresAt),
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
        return try await request.failing(on: page.show) {
            let zone = ports.calendar(of: number).zone
            let entry = try await request.explaining(reader: request.caller, zone: zone) { try await change(number) }
            let port = entry.record.asPort(at: request.now)
            return request.redirect(
                afterPortChange: "/numbers/\(number)",
                notice: done ?? port.map { PortWords.result(of: $0, request.site) } ?? "The number has no port."
            )
        }
    }
}
