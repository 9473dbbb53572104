import Formats
import Hummingbird
import Numbering
import Registry

/// `/reports/disconnected`: the numbers that a carrier released, with the date of each one's latest disconnection.
struct DisconnectionPages: Sendable {
    let reports: Reports

    private static let pageSize = 100

    var handlers: [PageHandler] {
        [PageHandler(.get, "/reports/disconnected", .operation(.listHoldings), handle: show)]
    }

    private func show(_ request: PageRequest) async throws -> Response {
        let (values, site, caller) = (request.query, request.site, try request.person())
        let rule = "must be a date, such as 2026-01-31"
        var query = DisconnectionQuery(limit: Self.pageSize)
        query.ocn = try request.ocn("ocn")
        query.since = try values.read("from", rule) { Timestamp(typed: $0, day: .beginning) }
        query.before = try values.read("through", rule) { Timestamp(typed: $0, day: .end)?.adding(milliseconds: 1) }
        query.after = try values.cursor { DisconnectionCursor($0) }
        // Read a page before streaming a file, while a refusal can still be shown as a page.
        let page = try await reports.disconnections(query, caller: caller)
        if values["format"] != nil { return file(query, caller, request) }
        let filters = values.query(without: ["cursor"])
        let display: Display = [
            "from": values["from"] ?? "", "through": values["through"] ?? "", "ocn": values["ocn"] ?? "",
            "isAdministrator": caller.role.isForAllCarriers, "isDisconnected": true, "filters": "",
            "isEmpty": page.items.isEmpty,
            "query": filters, "more": page.next.map { "/reports/disconnected?cursor=\($0)&" + filters } ?? "",
            "rows": page.items.map { row -> Display in
                [
                    "number": site.numberDisplay(row.number), "date": site.clock(row.time, site.pageZone),
                    "carrier": row.ocn.map(site.carrier) ?? "", "isReassigned": row.isReassigned,
                ]
            },
        ]
        return request.page("disconnected", title: "Disconnected numbers", display)
    }

    private func file(_ query: DisconnectionQuery, _ caller: Caller, _ request: PageRequest) -> Response {
        let download = TableDownload("disconnected", columns: ["number", "date", "ocn", "isReassigned"], request)
        return download.response(from: query) { [reports] query in
            let page = try await reports.disconnections(query, caller: caller)
            var next = query
            next.after = page.next
            let rows = page.items.map { row in
                [
                    row.number.description, String(row.time.description.prefix(10)), row.ocn?.description ?? "",
                    row.isReassigned ? "yes" : "no",
                ]
            }
            return (rows, page.next == nil ? nil : next)
        }
    }
}
