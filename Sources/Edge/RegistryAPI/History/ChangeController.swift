import Formats
import HTTPTypes
import Hummingbird
import NIOCore
import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// `/v1/changes`: serves the change feed, either in pages or as server-sent events.
struct ChangeController: Controller {
    let registry: Registry
    let configuration: APIConfiguration

    var feed: ClusterFeed { ClusterFeed(registry, configuration) }
    var handlers: [Handler] { [Handler(API.v1.changes.list, list)] }

    private func list(_ call: APIRequest, _ query: Model<API.ChangeQuery>) async throws -> Reply<API.ChangePage> {
        let caller = try call.identifiedCaller()
        let kinds = Set(
            RegistryChange.Kind.allCases.filter { query.kind == nil || $0.rawValue == query.kind?.rawValue }
        )
        let wantsStream = call.request.headers[.accept]?.contains("text/event-stream") ?? false
        guard wantsStream else {
            let start = try Self.start(query.after)
            let page = try await feed.list(from: start, kinds: kinds, limit: query.limit, caller: caller)
            return .written { feed.write(page, to: &$0, caller: caller) }
        }
        let start = try Self.start(call.request.headers[.lastEventID] ?? query.after)
        // Read the first page before responding, because an error cannot be reported once the status has been sent.
        let first = try await feed.list(
            from: start,
            kinds: kinds,
            limit: configuration.streams.pageSize,
            caller: caller
        )
        let stream = ChangeStream(
            feed: feed,
            settings: configuration.streams,
            caller: caller,
            kinds: kinds,
            wantsStaleEvent: query.wantsStaleEvent
        )
        let body = Hummingbird.ResponseBody { writer in
            try await stream.run(from: first, &writer)
            try await writer.finish(nil)
        }
        let headers: HTTPFields = [.contentType: "text/event-stream", .cacheControl: "no-store"]
        return Reply(raw: Response(status: .ok, headers: headers, body: body))
    }

    private static func start(_ text: String?) throws(Problem) -> Changes.Start {
        switch text {
        case nil, "": return .beginning
        case "latest": return .latest
        case .some(let text):
            guard let cursor = ChangeCursor(text) else {
                throw .field("after", "must be latest, or the `next` value of a previous page", value: text)
            }
            return .cursor(cursor)
        }
    }
}

extension HTTPField.Name {
    static let lastEventID = HTTPField.Name.known("Last-Event-ID")
}
