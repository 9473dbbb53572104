import Formats
import HTTPTypes
import Hummingbird
import NIOCore
import Registry
import RegistryContract
import RegistryHTTP

/// A handler's successful response, with the shape that the endpoint declares.
struct Reply<Output: APIShape> {
    private var response: Response
    /// The HTTP status, or `nil` for the endpoint's default status.
    private var status: HTTPResponse.Status?

    init(
        _ model: Model<Output>,
        status: HTTPResponse.Status? = nil,
        version: UInt64? = nil,
        isReplay: Bool = false
    ) {
        assert((try? Model<Output>(checking: model.json)) != nil, "\(model.json) is not a valid \(Output.self)")
        self = .written(status: status, version: version, isReplay: isReplay) { $0.value(model.json) }
    }

    init(
        status: HTTPResponse.Status? = nil,
        version: UInt64? = nil,
        isReplay: Bool = false,
        _ fill: (inout Model<Output>) -> Void
    ) {
        self.init(Model(fill), status: status, version: version, isReplay: isReplay)
    }

    /// Returns the record that a read or a write produced.
    init<Record>(_ entry: Versioned<Record>, _ model: (Versioned<Record>) -> Model<Output>) {
        self.init(model(entry), version: entry.version, isReplay: entry.isReplay)
    }

    /// Returns one page of a list.
    init<Record, Cursor, Item>(_ page: Page<Record, Cursor>, cursor: (Cursor) -> String, item: (Record) -> Model<Item>)
    where Output == API.Page<Item> {
        self.init {
            $0.items = page.items.map(item)
            $0.next = page.next.map(cursor)
            $0.asOf = page.asOf
        }
    }

    /// Writes the JSON by hand. Only number records and other responses on the hot path need this.
    static func written(
        status: HTTPResponse.Status? = nil,
        version: UInt64? = nil,
        isReplay: Bool = false,
        _ write: (inout JSONWriter) -> Void
    ) -> Reply {
        var reply = Reply(
            raw: .json(version: version, isReplay: isReplay) { writer in
                write(&writer)
                addRouteWarnings(to: &writer)
            }
        )
        reply.status = status
        return reply
    }

    /// Returns a response that is not a JSON object, such as a file or a stream.
    init(raw response: Response) {
        self.response = response
        status = response.status
    }

    /// Returns a table that the command prints as it is, with the count that the command would otherwise parse it for.
    init(_ table: CSVWriter, count: Int) {
        let headers: HTTPFields = [
            .contentType: "text/csv; charset=utf-8", .cacheControl: "no-store", .known("E164-Count"): "\(count)",
        ]
        self.init(raw: Response(status: .ok, headers: headers, body: .init(byteBuffer: ByteBuffer(bytes: table.bytes))))
    }

    /// Streams a page and all that follow it as one CSV file.
    init<Item: Sendable, Cursor: Sendable>(
        csv first: Page<Item, Cursor>,
        columns: [String],
        cells: @escaping @Sendable (Item) -> [String],
        fetch: @escaping @Sendable (Cursor) async throws -> Page<Item, Cursor>
    ) {
        let body = Hummingbird.ResponseBody { writer in
            var (page, csv) = (first, CSVWriter())
            csv.write(columns)
            while true {
                for item in page.items { csv.write(cells(item)) }
                try await writer.write(ByteBuffer(bytes: csv.take()))
                guard let cursor = page.next else { return try await writer.finish(nil) }
                page = try await fetch(cursor)
            }
        }
        let headers: HTTPFields = [.contentType: "text/csv; charset=utf-8", .cacheControl: "no-store"]
        self.init(raw: Response(status: .ok, headers: headers, body: body))
    }

    /// Returns the reply with a header that the endpoint declares. A `nil` value omits the header.
    consuming func setting(_ header: HTTPField.Name, _ value: String?) -> Reply {
        response.headers[header] = value
        return self
    }

    consuming func response(defaultStatus: HTTPResponse.Status) -> Response {
        response.status = status ?? defaultStatus
        return response
    }
}
