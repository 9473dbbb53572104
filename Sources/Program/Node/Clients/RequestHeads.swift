import HTTPTypes
import NIOHTTP1
import NIOHTTPTypesHTTP1

/// Turns the heads of one connection's requests into those that routes take.
///
/// A client sends nearly the same headers each time. What is as in the request before is not checked and converted again.
struct RequestHeads {
    private struct Header {
        let name: String
        let value: String
        /// `nil` for a name that is none.
        let field: HTTPField?
    }

    private var known: [Header] = []

    /// - Throws: What is wrong with the method.
    mutating func request(_ head: HTTPRequestHead) throws -> HTTPRequest {
        // Whole addresses, as proxies may send them, are the library's to take apart.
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
