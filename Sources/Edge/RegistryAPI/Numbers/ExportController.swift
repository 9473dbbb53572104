import Formats
import Hummingbird
import NIOCore
import Numbering
import Registry
import RegistryContract
import RegistryHTTP
import Workbooks

/// `/v1/numbers/export`: streams all of a carrier's numbers, one page at a time.
struct ExportController: Controller {
    private typealias Column = (name: String, field: NumberField?, customKey: String)

    let registry: Registry

    private static let pageBytes: Int = 1 << 20

    var handlers: [Handler] { [Handler(API.v1.numbers.export, export)] }

    private func export(_ call: APIRequest, _ query: Model<API.NumberExportQuery>) async throws -> Reply<API.Unparsed> {
        let caller = try call.identifiedCaller()
        var holdings = try HoldingsQuery(query.filters, call.configuration, limit: 1)
        holdings.limit = numbers.exportStep(for: holdings, caller: caller)
        (holdings.asOf, holdings.after) = (query.asOf, try query.cursor.parsedCursor { HoldingsCursor($0) })
        let wantsLines = call.request.headers[.accept]?.contains("application/x-ndjson") ?? false
        let format = query.format ?? (wantsLines ? .ndjson : .csv)
        // Fetch the first page before streaming, while an error can still set the HTTP status.
        let first = try await numbers.list(holdings, caller: caller)
        let start = holdings
        let columns = try await self.columns(named: query.fields, for: caller)
        if query.paged == true {
            guard format == .csv else { throw Problem.field("paged", "works only with the format csv") }
            return try await part(from: first, of: holdings, columns, caller: caller)
        }
        let tableFormat = TableWriter.Format(rawValue: format.rawValue)
        let body = Hummingbird.ResponseBody { writer in
            var holdings = start
            var page = first
            var table = tableFormat.map { TableWriter($0, columns: columns.map(\.name)) }
            while true {
                let buffer = text(page, columns, caller: caller, &table)
                if buffer.readableBytes > 0 { try await writer.write(buffer) }
                guard let next = page.next else { break }
                holdings.after = next
                page = try await numbers.list(holdings, caller: caller)
            }
            try await writer.finish(nil)
        }
        let type = tableFormat?.mediaType ?? "application/x-ndjson"
        return Reply(raw: Response(status: .ok, headers: [.contentType: type, .cacheControl: "no-store"], body: body))
    }

    private func columns(named text: String?, for caller: Caller) async throws(Problem) -> [Column] {
        let custom: [CustomField] = await records.customFields.latest(for: caller)
        let names: [String] =
            text?.split(separator: ",").map(String.init) ?? ExportColumns(for: caller.role, custom: custom).names
        guard (1...1_000).contains(names.count) else { throw .field("fields", "must have 1 to 1000 names") }
        return try names.map { name throws(Problem) in
            if let field = NumberField(rawValue: name), field.access != .secret { return (name, field, "") }
            guard let field = custom.first(where: { $0.name == name }) else {
                throw .field("fields", "must be fields of a number", value: name)
            }
            return (name, nil, field.key)
        }
    }

    private func cell(_ column: Column, _ entry: Versioned<NumberRecord>, for caller: Caller?, now: Timestamp) -> String
    {
        guard let field = column.field else { return entry.record.cell(ofCustom: column.customKey, for: caller) }
        return numbers.cell(of: field, entry, for: caller, now: now)
    }

    private func part(
        from first: Page<Versioned<NumberRecord>, HoldingsCursor>,
        of query: HoldingsQuery,
        _ columns: [Column],
        caller: Caller
    ) async throws -> Reply<API.Unparsed> {
        var (holdings, page, csv, count) = (query, first, CSVWriter(capacity: Self.pageBytes * 9 / 8), 0)
        if query.after == nil { csv.write(columns.map(\.name)) }
        // Wrapping the caller for each cell would copy it.
        let reader: Caller? = caller
        // A filter can make pages sparse, and the client waits only a few seconds.
        let deadline: ContinuousClock.Instant = .now + .milliseconds(500)
        while true {
            for entry in page.items {
                for column in columns { csv.field(cell(column, entry, for: reader, now: page.asOf)) }
                csv.endLine()
            }
            count += page.items.count
            guard let next = page.next, csv.bytes.count < Self.pageBytes, .now < deadline else { break }
            holdings.after = next
            page = try await numbers.list(holdings, caller: caller)
        }
        return Reply(csv, count: count).setting(.known("E164-Next"), page.next?.description)
    }

    /// Returns a page as rows of `table`, or as lines of JSON if there is no table.
    private func text(
        _ page: Page<Versioned<NumberRecord>, HoldingsCursor>,
        _ columns: [Column],
        caller: Caller,
        _ table: inout TableWriter?
    ) -> ByteBuffer {
        guard table != nil else {
            var writer = JSONWriter(capacity: page.items.count * 800)
            for entry in page.items {
                writer.number(entry, in: registry, caller: caller, now: page.asOf)
                writer.endLine()
            }
            return writer.buffer
        }
        for entry in page.items { table?.write(columns.map { cell($0, entry, for: caller, now: page.asOf) }) }
        return ByteBuffer(bytes: (page.next == nil ? table?.finish() : table?.take()) ?? [])
    }
}
