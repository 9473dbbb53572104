import Formats
import HTTPTypes

/// The members of a JSON object: strings, integers, booleans, `JSONValue`s, and arrays and dictionaries of these.
typealias Fields = [String: Any]

/// One HTTP request, kept with its route so that it can be counted, judged and sent again.
struct Request {
    /// The method and path pattern, as the router names them: `POST /v1/numbers/{number}/port`.
    let route: String
    /// The values of the pattern's placeholders, in order.
    let arguments: [String]
    var query: [String]
    var body: JSONValue?
    var csv: String?
    var idempotencyKey: String?
    var headers: HTTPFields = [:]

    init(_ route: String, _ arguments: String..., query: [String] = [], body: Fields? = nil, csv: String? = nil) {
        self.route = route
        self.arguments = arguments
        self.query = query
        self.body = body.map(Self.json)
        self.csv = csv
    }

    var method: String { String(route.prefix { $0 != " " }) }

    var isWrite: Bool { !route.hasPrefix("GET ") }

    var uri: String {
        var remaining = arguments[...]
        let parts = route.drop { $0 != "/" }.split(separator: "/").map { part in
            part.hasPrefix("{") ? remaining.removeFirst() : String(part)
        }
        return "/" + parts.joined(separator: "/") + (query.isEmpty ? "" : "?" + query.joined(separator: "&"))
    }

    var payload: String? { csv ?? body.map { String(decoding: $0.bytes, as: UTF8.self) } }

    subscript(name: String) -> String? { body?[name]?.string }

    var isDryRun: Bool { query.contains("dryRun=true") || body?["dryRun"]?.bool == true }

    var hasPIN: Bool { body?["pin"] ?? body?["pins"] != nil }

    var isPreview: Bool { query.contains("preview=true") }

    /// The request for what this one would remove or replace.
    var asPreview: Request {
        var request = self
        request.query += ["preview=true", "dryRun=true"]
        return request
    }

    /// The same request as a dry run. Orders take the flag in the body, all other routes in the query.
    var asDryRun: Request {
        var request = self
        if ["POST /v1/orders", "POST /v1/port-ins"].contains(route) {
            request.body = body?.setting("dryRun", true)
            // Such a dry run is a request of its own.
            request.idempotencyKey = nil
        } else {
            request.query.append("dryRun=true")
        }
        return request
    }

    private static func json(_ value: Any) -> JSONValue {
        switch value {
        case let value as JSONValue: value
        case let text as String: .string(text)
        case let flag as Bool: .bool(flag)
        case let integer as Int: .number(String(integer))
        case let values as [Any]: .array(values.map(json))
        case let fields as Fields: .object(fields.sorted { $0.key < $1.key }.map { .init($0.key, json($0.value)) })
        default: preconditionFailure("\(value) has no JSON form")
        }
    }
}

/// An HTTP response with its whole body, decompressed.
final class Reply {
    let status: Int
    let headers: HTTPFields
    let bytes: [UInt8]
    private(set) lazy var json: JSONValue? = try? JSONValue(parsing: bytes)

    init(status: Int, headers: HTTPFields, bytes: [UInt8]) {
        self.status = status
        self.headers = headers
        self.bytes = bytes
    }

    /// The ports and orders that a port-in placed.
    var groups: [(order: String?, losing: String, numbers: [String], hasPIN: Bool)] {
        (json?["groups"]?.elements ?? []).filter { !["not-placed", "refused"].contains($0["state"]?.string) }.map {
            (
                $0["order"]?.string, $0["losing"]?.string ?? "", $0["numbers"]?.elements?.compactMap(\.string) ?? [],
                $0["hasPIN"]?.bool == true
            )
        }
    }

    /// The ID of the first order that a port-in has placed.
    var order: String? { groups.compactMap(\.order).first }

    var isSuccess: Bool { (200..<300).contains(status) }

    var isReplay: Bool { headers.contains { $0.name.canonicalName == "idempotency-replayed" } }

    /// The version of the record in the body. A dry run has no `ETag` to take it from.
    var version: String? { (json?["version"] ?? json?["number"]?["version"])?.text }

    var text: String { String(decoding: bytes, as: UTF8.self) }

    /// A string member of a successful answer.
    subscript(name: String) -> String? { isSuccess ? json?[name]?.string : nil }
}
