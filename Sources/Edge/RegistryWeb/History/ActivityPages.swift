import Hummingbird
import Numbering
import Registry
import RegistryHTTP

/// `/activity`: the log of who changed what. `/administration` is the same for what system administrators did.
struct ActivityPages: Sendable {
    static let administration: String = "/administration"
    private static let filters: [String] = ["author", "job", "customer", "record", "ocn", "from", "through"]

    var handlers: [PageHandler] {
        ["/activity", Self.administration].map { path in
            PageHandler(
                .get,
                path,
                .operation(.listHoldings),
                failingOn: { await page(nil, $0, problem: $1) },
                handle: list
            )
        }
    }

    static func path(job: String) -> String { "/activity?job=" + job.percentEncoded }

    private func list(_ request: PageRequest) async throws -> Response {
        let (values, caller, rule) = (request.query, try request.person(), "must be a date, such as 2026-01-31")
        var query = LogQuery(limit: values["format"] == nil ? 50 : request.records.limits.pageSize)
        (query.author, query.job, query.customer) = (
            values["author"], values["job"], values["customer"].map { CustomerName($0) }
        )
        (query.ocn, query.cursor) = (try request.ocn("ocn"), values["cursor"])
        query.record = try values["record"].map { try LogEntry.Subject(typed: $0, request.site.configuration.api) }
        query.isForAdministrators = request.http.uri.path == Self.administration
        // The days are those that the page shows.
        let zone: CivilZone = request.site.pageZone
        query.since = try values.read("from", rule) { Timestamp(typed: $0 + " 00:00", in: zone) } ?? .epoch
        query.until =
            try values.read("through", rule) { Timestamp(typed: $0 + " 23:59:59", in: zone)?.adding(milliseconds: 999) }
            ?? .latest
        // Read a page before streaming a file, while a refusal can still be shown as a page.
        let first: Page<LogEntry, String> = try await request.site.log.list(query, caller: caller)
        guard values["format"] != nil else { return await page(first, request) }
        let columns: [String] = ["time", "author", "change", "record", "field", "old", "new", "job", "file"]
        return TableDownload("activity", columns: columns, request).response(from: first) { [query] page in
            var later: LogQuery = query
            later.cursor = page.next
            let next: Page<LogEntry, String>? =
                page.next == nil ? nil : try await request.site.log.list(later, caller: caller)
            return (page.items.flatMap { LogDisplay($0, request).lines }, next)
        }
    }

    private func page(_ found: Page<LogEntry, String>?, _ request: PageRequest, problem: Explanation? = nil) async
        -> Response
    {
        let (kept, entries) = (request.query.query(without: ["cursor", "format"]), found?.items ?? [])
        let isForActs: Bool = request.http.uri.path == Self.administration
        let (path, title) = isForActs ? (Self.administration, "Administration log") : ("/activity", "Activity")
        var display: Display = [
            "isAdministrator": request.caller?.role.isForAllCarriers == true, "isFiltered": !kept.isEmpty,
            "isForActs": isForActs, "logPath": path, "rows": entries.map { LogDisplay($0, request).row },
            "isEmpty": entries.isEmpty && problem == nil, "mergerNews": await MergerNews.recent(request),
            "more": found?.next.map { "\(path)?cursor=\($0)&" + kept } ?? "", "hasEntries": !entries.isEmpty,
            "csv": "\(path)?format=csv&" + kept, "xlsx": "\(path)?format=xlsx&" + kept,
        ]
        display["filter"] =
            Dictionary(uniqueKeysWithValues: Self.filters.map { ($0, request.query[$0] ?? "") }) as Display
        if request.query["job"] != nil, let first = entries.first {
            display["opened"] = LogDisplay(first, request).job(undoing: true)
        }
        return request.page("activity", title: title, display, problem: problem)
    }
}
