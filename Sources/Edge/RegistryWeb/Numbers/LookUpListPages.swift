import HTTPTypes
import Hummingbird
import Numbering
import NumberingLists
import Registry
import RegistryContract
import RegistryHTTP

/// `/lookup` with a pasted list: a bulk lookup, as a table or a file.
struct LookUpListPages: Sendable {
    let numbers: Numbers

    static let access: PageHandler.Access = .operation(.listHoldings)
    static let formLimit = 2 << 20
    /// The maximum number of rows on the page. The file has all rows.
    static let shownRows = 500

    var handlers: [PageHandler] {
        [PageHandler(.post, "/lookup", Self.access, formLimit: Self.formLimit, handle: lookUp)]
    }

    func form(_ request: PageRequest, problem: Explanation? = nil, results: Display? = nil) -> Response {
        var display: Display = ["csv": request.form.raw("csv") ?? "", "since": request.form["since"] ?? ""]
        display["listColumns"] = request.listColumns(after: problem)
        if let results { display["results"] = results }
        return request.page("look-up", title: "Look up", display, problem: problem)
    }

    private func lookUp(_ request: PageRequest) async throws -> Response {
        do {
            let texts = try request.numberTexts(for: .lookUp, limit: request.records.limits.lookUpSize)
            guard !texts.isEmpty else { throw Explanation.field("list", "must include a telephone number") }
            let since = try request.form.read("since", "must be a date, such as 2026-01-31") {
                Timestamp(typed: $0, day: .beginning)
            }
            let caller = try request.person()
            let rows = try await LookUp.rows(
                texts,
                since: since,
                caller: caller,
                numbers: numbers,
                configuration: request.site.configuration.api
            )
            if request.form["run"] == "csv" || request.form["format"] != nil { return Self.file(rows, request) }
            return form(request, results: Self.display(rows, request.site, saysSince: since != nil))
        } catch {
            return form(request, problem: try request.explanation(of: error))
        }
    }

    // MARK: - The table

    private static func display(_ rows: [LookUp.Row], _ site: Site, saysSince: Bool) -> Display {
        var counts: [String: Int] = [:]
        for row in rows { counts[(try? row.result.get())?.state?.rawValue ?? "invalid", default: 0] += 1 }
        return [
            "rows": rows.prefix(shownRows).map { display($0, site) }, "saysSince": saysSince,
            "isShortened": rows.count > shownRows, "shown": "\(shownRows)",
            "counts": counts.sorted { $0.key < $1.key }.map { ["name": $0.key, "count": "\($0.value)"] as Display },
            "asOf": site.timeDisplay(site.records.now),
        ]
    }

    private static func display(_ row: LookUp.Row, _ site: Site) -> Display {
        switch row.result {
        case .failure(let problem):
            return [
                "text": FieldError(field: "", value: row.text, rule: "").value, "type": "", "route": "",
                "detail": reason(problem),
            ]
        case .success(let finding):
            var display: Display = [
                "number": site.numberDisplay(finding.number), "type": finding.type?.rawValue ?? "",
                "detail": "", "route": "", "isDisconnected": finding.disconnected == .yes,
                "disconnected": finding.disconnected?.rawValue.replacing("-", with: " ") ?? "",
            ]
            if let state = finding.state { display["state"] = site.stateDisplay(state) }
            if let carrier = site.carrierDisplay(finding.ocn) { display["carrier"] = carrier }
            if let refusal = finding.refusal {
                display["detail"] = reason(Problem(refused: refusal))
            } else if finding.state != .available {
                let route: NumberRoute = site.routes.route(of: finding.number)
                display["route"] = site.lrn(of: route)
                display["isPortable"] = finding.obstacles.isEmpty
                display["detail"] = finding.obstacles.map { Explanation($0, site: site).title }.joined(separator: " ")
            }
            return display
        }
    }

    private static func reason(_ problem: Problem) -> String { problem.detail.capitalizedFirst }

    // MARK: - The file

    private static func file(_ rows: [LookUp.Row], _ request: PageRequest) -> Response {
        TableDownload("looked-up", columns: API.LookUp.columns(hasDate: true), request).response(
            rows: rows.map { $0.cells(hasDate: true, request.records.tables) }
        )
    }
}
