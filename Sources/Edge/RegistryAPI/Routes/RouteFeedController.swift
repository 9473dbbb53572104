import HTTPTypes
import Hummingbird
import NIOCore
import Numbering
import Registry
import RegistryContract
import RegistryHTTP
import Routing

/// `/v1/routes/feed`: the routing data and its changes, for route servers.
struct RouteFeedController: Controller {
    let registry: Registry
    let configuration: APIConfiguration

    /// How long a request waits for a change. A route server treats a longer silence as a failed node.
    private static let timeout = Duration.milliseconds(500)

    var handlers: [Handler] { [Handler(API.v1.routes.feed, page)] }

    private func page(_ call: APIRequest, _ query: Model<API.RouteFeedQuery>) async throws -> Reply<API.Unparsed> {
        let caller = try call.identifiedCaller()
        guard let cursor = RouteCursor(query.cursor ?? "") else {
            throw Problem.field("cursor", "must be the cursor of a page")
        }
        guard var page = try await routes.page(after: cursor, timeout: Self.timeout, caller: caller) else {
            throw Problem.notServing(routes)
        }
        page.cluster = configuration.cluster
        let response = Response(
            status: .ok,
            headers: [.contentType: "application/octet-stream", .cacheControl: "no-store"],
            body: .init(byteBuffer: ByteBuffer(bytes: page.bytes))
        )
        return Reply(raw: response)
    }
}
