import Formats
import NIOCore
import NIOHTTP1
import Numbering

/// One request, before a node is chosen.
package struct ClientRequest: Sendable {
    package var method: HTTPMethod
    /// With a leading slash, percent-encoded.
    package var path: String
    package var query: [(name: String, value: String)] = []
    package var body: Body?
    /// The idempotency key, which is the same for every attempt. `nil` for reads.
    package var requestID: RequestID?
    /// Sent as `If-Match`.
    package var expectedVersion: Int?
    /// Whether a dry run is indicated in the body instead of the query string.
    package var saysDryRunInBody = false
    /// The index of the node to try first, or `nil` for the node that responded last.
    package var preferredNode: Int?
    /// Overrides the configuration's value.
    package var timeout: Duration?
    /// Overrides the configuration's value.
    package var attemptTimeout: Duration?

    package struct Body: Sendable {
        package var contentType: String
        package var bytes: ByteBuffer

        package init(contentType: String, bytes: [UInt8]) {
            self.contentType = contentType
            self.bytes = ByteBuffer(bytes: bytes)
        }

        package static func json(_ value: JSONValue) -> Body {
            Body(contentType: "application/json", bytes: value.bytes)
        }
    }

    /// A read.
    package static func get(_ path: String, _ query: [(name: String, value: String?)] = []) -> ClientRequest {
        var request = ClientRequest(method: .GET, path: path)
        request.query = query.compactMap { name, value in value.map { (name, $0) } }
        return request
    }

    /// A write. If `id` is `nil`, generates a request ID that every attempt reuses.
    package static func write(
        _ method: HTTPMethod,
        _ path: String,
        _ body: JSONValue? = nil,
        id: RequestID?
    ) -> ClientRequest {
        var request = ClientRequest(method: method, path: path)
        request.body = body.map { .json($0) }
        request.requestID = id ?? .random()
        return request
    }

    init(method: HTTPMethod, path: String) {
        self.method = method
        self.path = path
    }

    /// The path and query as they appear in the request line.
    var target: String {
        guard !query.isEmpty else { return path }
        let pairs = query.map { PercentEncoding.encode($0.name) + "=" + PercentEncoding.encode($0.value) }
        return path + "?" + pairs.joined(separator: "&")
    }
}

extension RequestID {
    /// Generates a request ID from 128 random bits.
    public static func random() -> RequestID {
        var generator = SystemRandomNumberGenerator()
        let id = Identifier(high: generator.next(), low: generator.next())
        guard let requestID = RequestID(id.uuid) else {
            preconditionFailure("a UUID has 36 printable characters")
        }
        return requestID
    }
}
