import HTTPTypes
import Hummingbird
import RegistryHTTP

/// Passes each request to its handler.
///
/// Most requests are about one number. Hummingbird's router compares a path character by character, which would be a
/// tenth of their cost, so their handlers are looked up by what follows the number.
public struct APIResponder: HTTPResponder {
    private struct Action: Hashable {
        let method: HTTPRequest.Method
        let suffix: String
    }

    private static let prefix: String = "/v1/numbers/"
    private static let pattern: String = prefix + "{number}"

    private let router: RouterResponder<APIRequestContext>
    private let middleware: ExchangeMiddleware
    private var actions: [Action: (path: String, responder: EndpointResponder)] = [:]

    /// `router` must have the same handlers behind the same middleware.
    init(router: RouterResponder<APIRequestContext>, middleware: ExchangeMiddleware, responders: [EndpointResponder]) {
        self.router = router
        self.middleware = middleware
        let paths = responders.flatMap(\.handler.paths)
        precondition(paths.allSatisfy { Self.split($0) == nil }, "no endpoint's path goes on like a number")
        for responder in responders {
            for path in responder.handler.paths where path.hasPrefix(Self.pattern) {
                let suffix = String(path.dropFirst(Self.pattern.count))
                guard !suffix.contains("{") else { continue }
                actions[Action(method: responder.handler.method, suffix: suffix)] = (path, responder)
            }
        }
    }

    public func respond(to request: Request, context: APIRequestContext) async throws -> Response {
        guard let (number, suffix) = Self.split(request.uri.path),
            let action = actions[Action(method: request.method, suffix: suffix)]
        else { return try await router.respond(to: request, context: context) }
        var context = context
        context.coreContext.parameters.append(key: "number", value: number[...])
        context.coreContext.endpointPath.value = action.path
        return await middleware.exchange(request, context) {
            try await action.responder.respond(to: request, context: context)
        }
    }

    /// Returns `nil` unless the path goes on as a number does. Other paths, such as the export's, go on with a letter.
    private static func split(_ path: String) -> (number: String, suffix: String)? {
        var path = path
        return path.withUTF8 { bytes in
            guard bytes.starts(with: prefix.utf8) else { return nil }
            let rest = bytes[prefix.utf8.count...]
            guard let first = rest.first, "+%0123456789".utf8.contains(first) else { return nil }
            let end = rest.firstIndex(of: UInt8(ascii: "/")) ?? rest.endIndex
            return (String(decoding: rest[..<end], as: UTF8.self), String(decoding: rest[end...], as: UTF8.self))
        }
    }
}
