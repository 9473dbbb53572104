import HTTPTypes
import NIOHTTP1
import NIOHTTPTypesHTTP1

/// Converts the request heads of one connection into the type that routes use.
///
/// A client sends nearly the same headers each time, so those that match the previous request are not validated and
/// converted again.
struct RequestHeads {
    private struct Header {
        let name: String
        let value: String
        /// The converted header, or `nil` if its name is invalid.
        let field: HTTPField?
    }

    private var known: [Header] = []

    /// Converts a request head, and throws if its method is invalid.
    mutating func request(_ head: HTTPRequestHead) throws -> HTTPRequest {
        // Let the library parse absolute URLs, which proxies may send.
        guard head.uri.utf8.first == UInt8(ascii: "/") else {
            return try HTTPRequest(head, secure: false, splitCookie: false)
        }
        var authority: String?
        var fields: [HTTPField] = []
        fields.reserveCapacity(head.headers.count)
        for (index, (name, value)) in head.headers.enumerated() {
            guard let field = field(name, value, at: index) else { continue }
            if authority == nil, field.name.canonicalName == "host" { authority = value } else { fields.append(field) }
        }
        known.removeLast(known.count - head.headers.count)
        return HTTPRequest(
            method: try HTTPRequest.Method(head.method),
            scheme: "http",
            authority: authority,
            path: head.uri,
            headerFields: HTTPFields(fields)
        )
    }

    private mutating func field(_ name: String, _ value: String, at index: Int) -> HTTPField? {
        let before = index < known.count && known[index].name == name ? known[index] : nil
        if let before, before.value == value { return before.field }
        let field = (before?.field?.name ?? HTTPField.Name(name)).map { HTTPField(name: $0, value: value) }
        let header = Header(name: name, value: value, field: field)
        if index < known.count { known[index] = header } else { known.append(header) }
        return field
    }
}
