import Formats

/// A node's response.
package struct ClientResponse: Sendable {
    package var status: Int
    package var body: [UInt8]
    /// The record version from the `ETag` header, or `nil` if the response has no such header.
    package var version: Int?
    /// The node's index in the configuration.
    package var node: Int
    /// The seconds in the `Retry-After` header.
    var retryAfter: Int?
    /// The cursor after a page of an export, and that page's numbers.
    package var page: (next: String?, count: Int) = (nil, 0)
    /// Whether the node said that its copy may be old.
    var isOld: Bool = false

    package init(status: Int, body: [UInt8], version: Int? = nil, node: Int = 0) {
        self.status = status
        self.body = body
        self.version = version
        self.node = node
    }

    /// How long to wait if the node is overloaded, or else `nil`. The jitter keeps clients from returning together.
    var overloadPause: Duration? {
        guard status == 503, Problem(self).code == "overloaded" else { return nil }
        return .seconds(min(max(retryAfter ?? 0, 0), 30)) * Double.random(in: 1...1.5)
    }

    package func json() throws(JSONError) -> JSONValue {
        try JSONValue(parsing: body)
    }

    func understood(node: String) throws(ClientError) -> JSONValue {
        do {
            return try json()
        } catch {
            throw .notUnderstood(node: node, what: "\(error)")
        }
    }
}
