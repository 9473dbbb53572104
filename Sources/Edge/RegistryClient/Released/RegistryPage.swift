import Formats
import NIOHTTP1

/// A page of a list.
public struct RegistryPage: Sendable {
    public var items: [JSONValue]
    /// The cursor of the next page; `nil` at the end.
    public var next: String?
    /// When the page was read, in RFC 3339 format.
    public var asOf: String?

    init(_ response: ClientResponse, node: String) throws(ClientError) {
        let value = try response.understood(node: node)
        guard let items = value["items"]?.elements else {
            throw .notUnderstood(node: node, what: "the list response has no items field")
        }
        self.items = items
        next = value["next"]?.text
        asOf = value["asOf"]?.text
    }
}

extension ClientRequest {
    package static func get(_ path: String, _ query: [(name: String, value: String?)] = []) -> ClientRequest {
        var request = ClientRequest(method: .GET, path: path)
        request.query = query.compactMap { name, value in value.map { (name, $0) } }
        return request
    }
}

@available(*, deprecated, message: "Use the typed methods under `client.v1`.")
extension RegistryClient {
    /// Returns one page of a list. Filters with `nil` values are omitted. `cursor` is the previous page's `next`.
    public func page(
        _ path: String,
        _ filters: [(name: String, value: String?)] = [],
        cursor: String? = nil,
        limit: Int? = nil
    ) async throws(ClientError) -> RegistryPage {
        let paging: [(name: String, value: String?)] = [("cursor", cursor), ("limit", limit.map { String($0) })]
        let response = try await send(.get(path, filters + paging))
        return try RegistryPage(response, node: configuration.nodes[response.node])
    }

    /// Calls `body` with each page of a list, up to `limit` entries in total, or all entries if it is `nil`.
    public func pages(
        _ path: String,
        _ filters: [(name: String, value: String?)] = [],
        cursor: String? = nil,
        limit: Int? = nil,
        _ body: (RegistryPage) throws -> Void
    ) async throws {
        var left = limit ?? .max
        var cursor = cursor
        while left > 0 {
            let page = try await page(path, filters, cursor: cursor, limit: min(left, RegistryClient.pageSize))
            try body(page)
            left -= page.items.count
            guard let next = page.next else { return }
            cursor = next
        }
    }

    /// Calls `body` with each page of a report. Pages are small because the node must count many phone numbers to
    /// compute each row.
    public func report(
        _ path: String,
        _ filters: [(name: String, value: String?)],
        _ body: (RegistryPage) throws -> Void
    ) async throws {
        var cursor: String?
        repeat {
            let page = try await page(path, filters, cursor: cursor, limit: 20)
            try body(page)
            cursor = page.next
        } while cursor != nil
    }
}
