import Formats
import RegistryContract

/// Which versions of a record to fetch, and whether to verify them.
public struct HistoryRequest: Hashable, Sendable {
    /// Whether the node recomputes the chain of hashes.
    public var verifies: Bool
    /// Fetch the versions after this one. Use 0 to start at the oldest.
    public var after: UInt64
    /// The maximum number of versions, or `nil` for all.
    public var limit: Int?

    public init(verifies: Bool = false, after: UInt64 = 0, limit: Int? = nil) {
        self.verifies = verifies
        self.after = after
        self.limit = limit
    }
}

extension EndpointCall where Input == API.HistoryQuery, Output == API.History {
    /// Returns a record's versions from all pages as one response.
    public func versions(
        of path: Path,
        _ wanted: HistoryRequest = HistoryRequest()
    ) async throws(ClientError) -> Model<API.History> {
        try client.checked(try await client.versions(request(path), wanted))
    }
}

extension RegistryClient {
    /// Combines the pages of a history into one response, keeping the first hash chain error that any page reports.
    func versions(_ first: ClientRequest, _ wanted: HistoryRequest) async throws(ClientError) -> JSONValue {
        var versions: [JSONValue] = []
        var flaw: JSONValue?
        var cursor: String? = wanted.after > 0 ? "\(wanted.after)" : nil
        while true {
            let limit = wanted.limit.map { "\(min($0 - versions.count, RegistryClient.pageSize))" }
            var request = first
            request.query = [("verify", wanted.verifies ? "true" : nil), ("cursor", cursor), ("limit", limit)]
                .compactMap { name, value in value.map { (name, $0) } }
            var page = Model<API.History>(unchecked: try await value(request))
            versions += page[json: \.items]?.elements ?? []
            flaw = flaw ?? page[json: \.flaw]
            cursor = page[text: \.next]
            if cursor != nil, versions.count < wanted.limit ?? .max { continue }
            page[json: \.items] = .array(versions)
            if page[json: \.verified] != nil { page.verified = flaw == nil }
            page[json: \.flaw] = flaw
            return page.json
        }
    }

    /// Checks the JSON of a node's response against a shape.
    package func checked<Output>(_ json: JSONValue, from node: Int = 0) throws(ClientError) -> Model<Output> {
        do {
            return try Model(checking: json)
        } catch {
            throw .notUnderstood(node: configuration.nodes[node], what: error.description)
        }
    }
}
