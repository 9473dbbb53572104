import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// `/v1/log`: who changed what.
struct LogController: Controller {
    let registry: Registry
    let configuration: APIConfiguration

    var handlers: [Handler] { [Handler(API.v1.log.list, list)] }

    private func list(_ call: APIRequest, _ filters: Model<API.LogQuery>) async throws -> Reply<API.Page<API.LogEntry>>
    {
        let caller: Caller = try call.identifiedCaller()
        var query = LogQuery(limit: filters.format == .csv ? records.limits.pageSize : filters.page.limit)
        (query.author, query.job, query.customer) = (
            filters.author, filters.job, filters.customer.map { CustomerName($0) }
        )
        (query.ocn, query.cursor, query.isForAdministrators) = (
            filters.ocn, filters.page.cursor, filters.administrators
        )
        (query.since, query.until) = (filters.since ?? .epoch, filters.until ?? .latest)
        query.record = try filters.record.map { try LogEntry.Subject(typed: $0, configuration) }
        let first: Page<LogEntry, String> = try await registry.log.list(query, caller: caller)
        guard filters.format == .csv else { return Reply(first, cursor: \.self) { Model<API.LogEntry>($0) } }
        return Reply(csv: first, columns: Model<API.LogEntry>.columns) {
            Model<API.LogEntry>($0).cells
        } fetch: { [query] in
            var later: LogQuery = query
            later.cursor = $0
            return try await registry.log.list(later, caller: caller)
        }
    }
}

extension Model<API.LogEntry> {
    fileprivate init(_ entry: LogEntry) {
        self.init {
            ($0.kind, $0.record) = entry.subject.parts
            ($0.name, $0.change) = (entry.name, Model<API.HistoryVersion>(entry.change))
            ($0.job, $0.jobKind, $0.file) = (entry.job?.id, entry.job?.summary?.kind, entry.job?.summary?.file)
            ($0.count, $0.isCountExact) = (entry.job?.total?.count, entry.job?.total?.isExact)
        }
    }
}
