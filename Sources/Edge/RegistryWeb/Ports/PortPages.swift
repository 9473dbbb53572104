import Formats
import Hummingbird
import Numbering
import Registry
import RegistryHTTP

/// `/ports`: port-ins and port-outs, single or in orders, as one table that can be searched, sorted and downloaded.
struct PortPages: Sendable {
    let queue: PortQueue

    private static let pageSize = 50

    var handlers: [PageHandler] {
        [
            PageHandler(.get, "/ports", .operation(.listPorts), handle: desk),
            PageHandler(.get, "/ports/export", .operation(.listPorts), handle: export),
        ]
    }

    private func desk(_ request: PageRequest) async throws -> Response {
        let values = request.query
        var request = request
        var display: Display = [
            "q": values["q"] ?? "", "ocn": values["ocn"] ?? "",
            "isForAll": request.caller?.role.isForAllCarriers ?? false,
            "canRequest": PageHandler.admits(request.caller, .operation(.requestPort)),
            "kept": ["view", "ended", "sort", "order"].compactMap { name in
                values[name].map { ["name": name, "value": $0] as Display }
            },
        ]
        if let ocn = request.caller?.ocn {
            display["carrier"] = request.site.carrierDisplay(ocn)
            display["attempts"] = PortWords.attempts(of: ocn, request)
        }
        do {
            var query = try Self.query(request, limit: Self.pageSize)
            let number = try values.read("page", "must be a page number") {
                Int($0).flatMap { (1...9_999) ~= $0 ? $0 : nil }
            }
            query.offset = ((number ?? 1) - 1) * Self.pageSize
            let page = try await queue.list(query, caller: request.person())
            // The badge must show the same count as the tiles, even if the queue changed a moment ago.
            if query.ocn == nil { request.portCounts = page.counts }
            display["list"] = Self.list(page, query, request)
        } catch {
            display["problem"] = AlertDisplay.make(try request.explanation(of: error))
        }
        return request.page("ports", title: "Ports", display)
    }

    private static func query(_ request: PageRequest, limit: Int) throws -> PortQueueQuery {
        let values = request.query
        var query = PortQueueQuery(limit: limit)
        query.text = try values.read("q", "must be at most 100 characters") { $0.count <= 100 ? $0 : nil }
        query.numbers = request.site.configuration.api.numbers(searchedBy: query.text ?? "")
        // A search can be about a closed port, so it covers all ports unless a view was chosen.
        let implied: PortQueueQuery.View = values.flag("ended") ? .closed : query.text == nil ? .open : .all
        query.view = try values.choice("view") ?? implied
        query.ocn = try request.ocn("ocn")
        query.sort = try values.choice("sort") ?? .deadline
        query.isDescending = values["order"] == "descending"
        return query
    }

    // MARK: - The table

    private static func list(_ page: PortQueuePage, _ query: PortQueueQuery, _ request: PageRequest) -> Display {
        func path(without names: Set<String> = [], _ added: String, base: String = "/ports") -> String {
            let parts = [request.query.query(without: names.union(["page"])), added].filter { !$0.isEmpty }
            return parts.isEmpty ? base : base + "?" + parts.joined(separator: "&")
        }
        var rows = PortQueueDisplay(request, of: query.ocn ?? request.caller?.ocn)
        let isFiltered = query.text != nil
        let carrier = query.ocn.map { "&ocn=\($0)" } ?? ""
        let tabs: [(PortQueueQuery.View, String)] = [(.open, "Open"), (.closed, "Closed"), (.all, "All")]
        var display: Display = [
            "tiles": PortQueueDisplay.tiles(page.counts, current: query.view) { "/ports?view=\($0)" + carrier },
            "tabs": tabs.map { view, name -> Display in
                [
                    "name": name, "href": path(without: ["view", "ended"], "view=\(view)"),
                    "isCurrent": view == query.view,
                ]
            },
            "columns": columns.map { sort, name -> Display in
                let isSorted = sort == query.sort
                let turn = isSorted && !query.isDescending ? "&order=descending" : ""
                return [
                    "name": name + ([.deadline, .due].contains(sort) ? PortQueueDisplay.zoneNote(request.site) : ""),
                    "href": path(without: ["sort", "order"], "sort=\(sort)" + turn),
                    "sorted": !isSorted ? "" : query.isDescending ? "descending" : "ascending",
                ]
            },
            "rows": rows.rows(page.entries), "isEmpty": page.entries.isEmpty, "isCut": !page.isComplete,
            "emptyText": isFiltered || page.total > 0 ? "No ports match." : emptyText(query.view),
            "clearPath": isFiltered || page.total > 0 ? "/ports?view=all" + carrier : "",
            "total": total(page, query), "asOf": request.site.timeDisplay(page.asOf),
            "csv": path("format=csv", base: "/ports/export"), "xlsx": path("format=xlsx", base: "/ports/export"),
        ]
        let number = query.offset / pageSize + 1
        if number > 1 { display["previous"] = path("page=\(number - 1)") }
        if query.offset + pageSize < page.total { display["more"] = path("page=\(number + 1)") }
        return display
    }

    private static var columns: [(PortQueueQuery.Sort, String)] {
        [
            (.number, "Port"), (.status, "Status"), (.carrier, "Carrier"), (.customer, "Customer"),
            (.deadline, "Deadline"),
            (.due, PageCountry.terms("FOC date")),
        ]
    }

    private static func total(_ page: PortQueuePage, _ query: PortQueueQuery) -> String {
        let total = (page.isComplete ? "" : "at least ") + ProgressText.grouped(page.total)
        let noun = page.total == 1 ? " port" : " ports"
        guard page.total > page.entries.count, !page.entries.isEmpty else { return total.capitalizedFirst + noun }
        let last = ProgressText.grouped(query.offset + page.entries.count)
        return "\(ProgressText.grouped(query.offset + 1)) to \(last) of \(total)\(noun)"
    }

    private static func emptyText(_ view: PortQueueQuery.View) -> String {
        switch view {
        case .open: "No open ports."
        case .attention: "No port needs attention."
        case .waiting: "No port is awaiting the other carrier."
        case .scheduled: "No ports are scheduled."
        case .closed: "No closed ports."
        case .all: "No ports yet."
        }
    }

    // MARK: - Download

    private func export(_ request: PageRequest) async throws -> Response {
        let query = try Self.query(request, limit: .max)
        let page = try await queue.list(query, withVerdicts: false, caller: request.person())
        var words = PortQueueDisplay(request, of: query.ocn ?? request.caller?.ocn)
        let header = [
            "number", "order_id", "reference", "number_count", "direction", "losing_ocn", "losing_carrier",
            "gaining_ocn",
            "gaining_carrier", "customer", "name_on_account", "status", "reason", "action_needed", "deadline",
            "foc_date", "requested_at", "updated_at", "requested_count", "rejected_count",
        ]
        let tables = request.records.tables
        let rows = page.entries.map { entry -> [String] in
            let zone = words.zones.zone(of: entry)
            let subject =
                switch entry.subject {
                case .number(let number): [number.description, ""]
                case .order(let id): ["", id.uuid]
                case .reversal: [entry.count == 1 ? entry.numbers[0].description : "", ""]
                }
            let carriers = [entry.losing, entry.gaining].flatMap { ocn in
                [ocn?.description ?? "", ocn.flatMap { tables.company(of: $0) } ?? ""]
            }
            let times = [entry.deadline, entry.dueAt, entry.requestedAt, entry.changedAt].map {
                $0.map(zone.clock) ?? ""
            }
            let head: [String] = [entry.reference ?? "", "\(entry.count)", words.direction(of: entry)]
            let status: [String] = [
                entry.customerName ?? "", entry.details.name ?? "",
                entry.isReversed ? "Reversed" : PortWords.state(entry.state),
                words.reason(of: entry), words.task(of: entry),
            ]
            let rejected = entry.rejections.reduce(0) { $0 + $1.numbers.count }
            let counts = ["\(entry.numbers.count)", "\(rejected)"]
            return [subject, head, carriers, status, times, counts].flatMap(\.self)
        }
        return TableDownload("ports", columns: header, request).response(rows: rows)
    }
}
