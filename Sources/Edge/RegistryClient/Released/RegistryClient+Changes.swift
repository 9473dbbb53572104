import Formats
import RegistryContract

/// A page of the change feed.
public struct ChangesPage: Sendable {
    public var items: [JSONValue]
    /// The cursor for the next page, which works on any node.
    public var next: String
    public var hasMore: Bool
    /// Whether the node could not resume from the cursor and restarted from the beginning.
    public var isRestarted: Bool
}

@available(*, deprecated, message: "Use the typed methods under `client.v1`.")
extension RegistryClient {
    /// Returns the changes after a cursor.
    ///
    /// `cursor` is the previous page's `next`, `latest`, or `nil` to start at the beginning. `kind` filters by record
    /// kind, such as `number`.
    public func changes(
        after cursor: String?,
        kind: String? = nil,
        limit: Int? = nil
    ) async throws(ClientError) -> ChangesPage {
        let request = v1.changes.list.request(()) {
            $0.after = cursor
            $0[text: \.kind] = kind
            if let limit { $0.limit = limit }
        }
        let response = try await send(request)
        let node = configuration.nodes[response.node]
        let value = try response.understood(node: node)
        guard let items = value["items"]?.elements, let next = value["next"]?.text else {
            throw .notUnderstood(node: node, what: "a page of changes has no items or no cursor")
        }
        return ChangesPage(
            items: items,
            next: next,
            hasMore: value["hasMore"]?.bool ?? false,
            isRestarted: value["restarted"]?.bool ?? false
        )
    }
}
