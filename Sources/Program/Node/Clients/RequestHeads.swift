import HTTPTypes
import NIOHTTP1
import NIOHTTPTypesHTTP1

/// Converts the request heads of one connection into the type that routes use.
///
/// A client sends nearly the same headers each time, so those that match the previous request are not validated and
/// converted again.
struct RequestHeads {
    private var headers = HTTPHeaders()
    /// The previous request. Its fields are `headers` without `Host`.
    private var previous: HTTPRequest?

    /// Converts a request head, and throws if its method is invalid.
    mutating func request(_ head: HTTPRequestHead) throws -> HTTPRequest {
        defer { headers = head.headers }
        var known = previous.take()
        // Let the library parse absolute URLs, which proxies may send.
        guard head.uri.utf8.first == UInt8(ascii: "/") else {
            return try HTTPRequest(head, secure: false, splitCookie: false)
        }
        let method = try HTTPRequest.Method(head.method)
        if var request = known.take(), update(&request.headerFields, to: head.headers) {
            (request.method, request.path) = (method, head.uri)
            previous = request
            return request
        }
        let (hosts, fields) = (head.headers["host"], HTTPFields(head.headers, splitCookie: false))
        let request = HTTPRequest(
            method: method,
            scheme: "http",
            authority: hosts.first,
            path: head.uri,
            headerFields: fields
        )
        if hosts.count == 1, fields.count == head.headers.count - 1 { previous = request }
        return request
    }

    /// Returns `false` if the names or the host differ from the previous request's.
    private func update(_ fields: inout HTTPFields, to new: HTTPHeaders) -> Bool {
        guard new.count == headers.count else { return false }
        var place = fields.startIndex
        for (old, new) in zip(headers, new) {
            guard old.name == new.name else { return false }
            if new.name.utf8.count == 4, new.name.lowercased() == "host" {
                guard old.value == new.value else { return false }
                continue
            }
            if old.value != new.value { fields[place].value = new.value }
            place += 1
        }
        return true
    }
}
