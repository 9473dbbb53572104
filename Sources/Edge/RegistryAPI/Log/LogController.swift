import Formats
import HTTPTypes
import Hummingbird
import NIOCore
import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// `/v1/log`: who changed what.
struct LogController: Controller {
    let registry: Registry
    let configuration: APIConfiguration

    var routes: [Route] { [Route(API.v1.log.list, list)] }

    private func list(_ call: APIRequest, _ filters: Model<API.LogQuery>) async throws -> Reply<API.Page<API.LogEntry>>
    {
        let caller: Caller = try call.identifiedCaller()
        var query = LogQuery(limit: filters.format == .csv ? records.limits.pageSize : filters.page.limit)
        (query.author, query.job, query.customer) = (
            filters.author, filters.job, filters.customer.map { CustomerName($0) }
        )
        (query.ocn, query.cursor) = (filters.ocn, filters.page.cursor)
        (query.since, query.until) = (filters.since ?? .epoch, filters.until ?? .latest)
        query.record = try filters.record.map { try LogEntry.Subject(typed: $0, configuration) }
        let first: Page<LogEntry, String> = try await registry.log.list(query, caller: caller)
        guard filters.format == .csv else { return Reply(first, cursor: \.self) { Model<API.LogEntry>($0) } }
        let body = Hummingbird.ResponseBody { [query] writer in
            var (query, page, csv) = (query, first, CSVWriter())
            csv.write(Model<API.LogEntry>.columns)
            while true {
                for entry in page.items { csv.write(Model<API.LogEntry>(entry).cells) }
                try await writer.write(ByteBuffer(bytes: csv.bytes))
                guard let next = page.next else { return try await writer.finish(nil) }
                (query.cursor, csv) = (next, CSVWriter())
                page = try await registry.log.list(query, caller: caller)
            }
        }
        let headers: HTTPFields = [.contentType: "text/csv; charset=utf-8", .cacheControl: "no-store"]
        return Reply(raw: Response(status: .ok, headers: headers, body: body))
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
