import Formats
import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// `/v1/reports`: utilization, exhaust and disconnected number reports, as JSON or CSV.
struct ReportController: Controller {
    let registry: Registry

    var handlers: [Handler] {
        let api = API.v1.reports
        return [
            Handler(api.utilization) { call, query in try await usage(call, query, utilization) },
            Handler(api.exhaust) { call, query in try await usage(call, query, Self.exhaust) },
            Handler(api.disconnected, disconnected),
        ]
    }

    private func usage<Report: PageBody>(
        _ call: APIRequest,
        _ query: Model<API.UsageQuery>,
        _ row: @escaping @Sendable (UtilizationRow) -> Model<Report.Item>
    ) async throws -> Reply<Report> {
        let caller = try call.identifiedCaller()
        return try await Self.reply(query.format, from: query.cursor, row) { cursor in
            var report = ReportQuery(grouping: query.by, limit: query.limit)
            report.ocn = query.ocn
            report.areaCode = try registry.countries.policy.planned(query.areaCode)
            report.after = cursor
            return try await reports.utilization(report, caller: caller)
        }
    }

    private func disconnected(
        _ call: APIRequest,
        _ query: Model<API.DisconnectionQuery>
    ) async throws -> Reply<API.Page<API.Disconnection>> {
        let caller = try call.identifiedCaller()
        let start = try query.cursor.parsedCursor { DisconnectionCursor($0) }
        return try await Self.reply(query.format, from: start, Self.disconnection) { cursor in
            var wanted = DisconnectionQuery(limit: query.limit)
            wanted.ocn = query.ocn
            wanted.since = query.since
            wanted.before = query.before
            wanted.after = cursor
            return try await reports.disconnections(wanted, caller: caller)
        }
    }

    // MARK: - Rows

    @Sendable private func utilization(_ row: UtilizationRow) -> Model<API.UtilizationRow> {
        let numbers = row.utilization
        return Model {
            $0.key = row.key
            $0.ocn = row.ocn
            $0.assigned = numbers.assigned
            $0.intermediate = numbers.intermediate
            $0.reserved = numbers.reserved
            $0.aging = numbers.aging
            $0.administrative = numbers.administrative
            $0.available = numbers.available
            $0.capacity = numbers.capacity
            $0.outsideBlocks = numbers.outsideBlocks
            $0.utilizationPercent = Self.rounded(numbers.percent)
            if let company = row.ocn.flatMap(registry.records.tables.company) { $0.company = company }
        }
    }

    @Sendable private static func exhaust(_ row: UtilizationRow) -> Model<API.ExhaustRow> {
        Model {
            $0.key = row.key
            $0.ocn = row.ocn
            $0.available = row.utilization.available
            $0.capacity = row.utilization.capacity
            $0.utilizationPercent = rounded(row.utilization.percent)
            $0.monthlyGrowth = rounded(row.monthlyGrowth)
            $0.monthsToExhaust = row.monthsToExhaust.map(rounded)
            $0.justifiesGrowth = row.justifiesGrowth
        }
    }

    @Sendable private static func disconnection(_ row: Disconnection) -> Model<API.Disconnection> {
        Model {
            $0.number = row.number
            $0.date = String(row.time.description.prefix(10))
            $0.time = row.time
            $0.ocn = row.ocn
            $0.isReassigned = row.isReassigned
        }
    }

    /// Rounds to one decimal place.
    private static func rounded(_ value: Double) -> Double { (value * 10).rounded() / 10 }

    // MARK: - Formats

    /// Returns one page as JSON, or streams all pages as one CSV file.
    private static func reply<Report: PageBody, Record: Sendable, Cursor: Sendable & CustomStringConvertible>(
        _ format: API.ListFormat,
        from start: Cursor?,
        _ row: @escaping @Sendable (Record) -> Model<Report.Item>,
        fetch: @escaping @Sendable (Cursor?) async throws -> Page<Record, Cursor>
    ) async throws -> Reply<Report> {
        // Fetch the first page before streaming, while an error can still set the HTTP status.
        let first = try await fetch(start)
        guard format == .csv else {
            let page = Model<API.Page<Report.Item>> {
                $0.items = first.items.map(row)
                $0.next = first.next?.description
                $0.asOf = first.asOf
            }
            return Reply(Model(unchecked: page.json))
        }
        let columns = Report.Item.shape.layout.slots.map(\.name)
        return Reply(csv: first, columns: columns) { item in
            let json: JSONValue = row(item).json
            return columns.map { json[$0].flatMap { $0.text ?? $0.bool?.description } ?? "" }
        } fetch: {
            try await fetch($0)
        }
    }
}
