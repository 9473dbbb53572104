import Formats
import Hummingbird
import Numbering
import Registry
import RegistryHTTP
import Replication

/// `/reports`: utilization and time to exhaust.
struct ReportPages: Sendable {
    let reports: Reports

    /// A report's rows and the cursor of the next page.
    private typealias Report = Page<UtilizationRow, String>

    var handlers: [PageHandler] {
        [PageHandler(.get, "/reports", .operation(.listHoldings), handle: show)]
    }

    private func show(_ request: PageRequest) async throws -> Response {
        let query = request.query
        let grouping =
            query["by"].flatMap { ReportGrouping(rawValue: $0) }
            ?? (request.caller?.role.isForAllCarriers ?? false
                ? .ocn : request.country.home.has(.listedAreaCodes) ? .areaCode : .block)
        var report = ReportQuery(grouping: grouping, limit: 60)
        report.ocn = try request.ocn("ocn")
        report.areaCode = try request.areaCode(query)
        request.country.follow(report.areaCode?.countryCode)
        if query["format"] != nil { return try await file(report, request) }
        report.after = query["after"]
        guard let page = try await utilization(report, request) else {
            return request.page("reports-counting", title: "Reports", ["percent": "\(await reports.counts.progress())"])
        }
        let rows = page.items
        var writer = JSONWriter()
        writer.beginArray()
        for row in rows.prefix(40) {
            writer.beginObject()
            writer.member("key", Self.caption(row, grouping, request.site))
            writer.member("assigned", row.utilization.assigned)
            writer.member("reserved", row.utilization.reserved)
            writer.member("aging", row.utilization.aging)
            writer.member("intermediate", row.utilization.intermediate)
            writer.member("administrative", row.utilization.administrative)
            writer.member("available", row.utilization.available)
            writer.endObject()
        }
        writer.endArray()
        let exhaust = Self.exhaust(rows, grouping, request.site)
        var display: Display = [
            "hasExhaust": exhaust != nil, "exhaustChart": exhaust ?? "",
            "chart": String(buffer: writer.buffer), "hasSeveral": rows.count > 1,
            "isByArea": grouping == .areaCode, "isByOCN": grouping == .ocn, "isByBlock": grouping == .block,
            "isEmpty": rows.isEmpty, "asOf": request.site.timeDisplay(page.asOf), "ocn": query["ocn"] ?? "",
            "isAdministrator": request.caller?.role.isForAllCarriers ?? false,
            "by": grouping.rawValue, "areaCode": query["areaCode"] ?? "",
            "filters": query.query(without: ["by", "after"]),
            "lacksBlocks": rows.contains { $0.utilization.capacity == 0 },
            "rows": rows.map { Self.display($0, grouping, request.site) },
        ]
        if let next = page.next {
            display["more"] = "/reports?after=\(next.percentEncoded)&" + query.query(without: ["after"])
        }
        return request.page("reports", title: "Reports", display)
    }

    /// Streams all rows of the report.
    private func file(_ query: ReportQuery, _ request: PageRequest) async throws -> Response {
        let caller = try request.person()
        let site = request.site
        // Count the first rows before streaming, while a refusal can still be shown as a page.
        let first = try await reports.utilization(query, caller: caller)
        let columns = [
            query.grouping.rawValue, "name", "assigned", "intermediate", "reserved", "aging", "administrative",
            "available", "capacity", "utilizationPercent", "monthlyGrowth", "monthsToExhaust",
        ]
        return TableDownload("utilization", columns: columns, request).response(from: query) { [reports] query in
            let page = query.after == nil ? first : try await reports.utilization(query, caller: caller)
            var next = query
            next.after = page.next
            let rows = page.items.filter(Self.isUsed).map { Self.fields($0, query.grouping, site) }
            return (rows, page.next == nil ? nil : next)
        }
    }

    private static func fields(_ row: UtilizationRow, _ grouping: ReportGrouping, _ site: Site) -> [String] {
        let use = row.utilization
        let counts = [use.assigned, use.intermediate, use.reserved, use.aging, use.administrative].map { "\($0)" }
        let supply = use.capacity > 0 ? ["\(use.available)", "\(use.capacity)", tenths(use.percent)] : ["", "0", ""]
        let forecast = [tenths(row.monthlyGrowth), row.monthsToExhaust.map(tenths) ?? ""]
        return [row.key, name(row, grouping, site)] + counts + supply + forecast
    }

    private static func tenths(_ value: Double) -> String { "\((value * 10).rounded() / 10)" }

    /// Returns the data for the exhaust chart: the rows that will run out of numbers within ten years, soonest first.
    /// Returns `nil` if no row will run out within ten years.
    private static func exhaust(_ rows: [UtilizationRow], _ grouping: ReportGrouping, _ site: Site) -> String? {
        let ends = rows.compactMap { row in row.monthsToExhaust.map { (caption(row, grouping, site), $0) } }
            .filter { $0.1 < 120 }
            .sorted { $0.1 < $1.1 }
        guard !ends.isEmpty else { return nil }
        var writer = JSONWriter()
        writer.beginArray()
        for (key, months) in ends.prefix(12) {
            writer.value(["key": .string(key), "months": .number(tenths(months))])
        }
        writer.endArray()
        return String(buffer: writer.buffer)
    }

    /// The nonempty rows, or `nil` while the node has much left to count.
    private func utilization(_ query: ReportQuery, _ request: PageRequest) async throws -> Report? {
        var (query, rows, asOf) = (query, [UtilizationRow](), Timestamp.latest)
        query.isImpatient = true
        // Most carriers use few area codes, so most rows are empty. Read a limited number of extra batches to fill the
        // page.
        for batch in 0... {
            let page: Report
            do {
                page = try await reports.utilization(query, caller: request.person())
            } catch RequestFailure.unavailable(.overloaded) {
                break
            }
            rows += page.items.filter(Self.isUsed)
            asOf = min(asOf, page.asOf)
            guard batch < Self.furtherPages, rows.count < 40, let next = page.next else {
                return Report(items: rows, next: page.next, asOf: asOf)
            }
            query.after = next
        }
        return nil
    }

    /// The maximum number of extra 60-row batches to scan to fill a page.
    private static let furtherPages = 9

    /// Whether a row has any data. Empty rows would only clutter the page.
    private static func isUsed(_ row: UtilizationRow) -> Bool {
        let use = row.utilization
        return use.capacity + use.assigned + use.reserved + use.aging + use.administrative + use.intermediate > 0
    }

    private static func display(_ row: UtilizationRow, _ grouping: ReportGrouping, _ site: Site) -> Display {
        let use = row.utilization
        let link =
            switch grouping {
            case .ocn: "/ocns/\(row.key)"
            case .areaCode: "/numbers?areaCode=\(AreaCode(row.key)?.linked ?? row.key)"
            case .block: "/blocks/\(row.key)"
            }
        let country = PageCountry.current
        let code =
            switch grouping {
            case .ocn: country.plan.code
            case .areaCode: AreaCode(row.key)?.countryCode ?? 0
            case .block: BlockPrefix(row.key)?.numbers.lowerBound.callingCode ?? 0
            }
        let isUnderFCCRules = country.policy.plan(code: code).has(.fccRules)
        return [
            "key": label(row, grouping), "link": link, "name": name(row, grouping, site),
            "assigned": ProgressText.grouped(use.assigned), "intermediate": ProgressText.grouped(use.intermediate),
            "reserved": ProgressText.grouped(use.reserved), "aging": ProgressText.grouped(use.aging),
            "administrative": ProgressText.grouped(use.administrative),
            "available": ProgressText.grouped(use.available),
            "hasBlocks": use.capacity > 0, "percent": "\(Int(use.percent.rounded()))",
            "growth": tenths(row.monthlyGrowth), "exhaust": row.monthsToExhaust.map(duration) ?? "no growth",
            "isTight": row.justifiesGrowth && isUnderFCCRules,
        ]
    }

    private static func duration(months: Double) -> String {
        switch months {
        case ..<1: "under a month"
        case ..<1.5: "1 month"
        case ...600: "\(Int(months.rounded())) months"
        default: "over 50 years"
        }
    }

    /// A row's key as pages show it.
    private static func label(_ row: UtilizationRow, _ grouping: ReportGrouping) -> String {
        grouping == .block ? BlockPrefix(row.key)?.written ?? row.key : row.key
    }

    /// A row's name in a chart.
    private static func caption(_ row: UtilizationRow, _ grouping: ReportGrouping, _ site: Site) -> String {
        guard grouping == .ocn, let ocn = row.ocn else { return label(row, grouping) }
        return String(site.company(ocn).prefix(24))
    }

    /// The place of a row's area code, or the name of its carrier.
    private static func name(_ row: UtilizationRow, _ grouping: ReportGrouping, _ site: Site) -> String {
        guard grouping == .areaCode else { return row.ocn.flatMap { site.records.tables.company(of: $0) } ?? "" }
        return AreaCode(row.key).flatMap { site.records.tables.areaCode($0)?.record.place } ?? ""
    }
}
