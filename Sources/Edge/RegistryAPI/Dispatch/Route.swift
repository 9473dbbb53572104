import HTTPTypes
import Hummingbird
import Registry
import RegistryContract
import RegistryHTTP

/// One entry in the API's route table: an endpoint of the contract, and its handler.
final class Route: Sendable {
    typealias Handler = @Sendable (APIRequest) async throws -> Response

    let endpoint: EndpointDetails
    let handle: Handler

    /// Binds a handler, which is called only if the request's body or query string matches the contract.
    @inline(never)
    init<Path, Input, Output>(
        _ endpoint: Endpoint<Path, Input, Output>,
        _ handler: @escaping @Sendable (APIRequest, Model<Input>) async throws -> Reply<Output>
    ) {
        let (status, isBulk) = (
            HTTPResponse.Status(success: endpoint.details.statuses[0]), endpoint.details.traits.contains(.bulk)
        )
        self.endpoint = endpoint.details
        let handle: Handler = { call in
            try await handler(call, try await call.input(isBulk: isBulk)).response(defaultStatus: status)
        }
        // `Imports` needs a turn only while it takes the file.
        self.handle = isBulk && !endpoint.details.traits.contains(.takesCSV) ? Self.uploading(handle) : handle
    }

    /// Passes a long body to `Uploads`.
    private static func uploading(_ handle: @escaping Handler) -> Handler {
        { call in
            guard Uploads.isLong(call.request, limit: call.configuration.bodyLimit) else {
                return try await handle(call)
            }
            return try await call.configuration.uploads.run(for: call.caller) { () async throws in
                try await handle(call)
            }.get()
        }
    }

    /// Binds a handler that validates the body itself. Only the fields of a number need this.
    init<Path, Input, Output>(
        uncheckedBody endpoint: Endpoint<Path, Input, Output>,
        _ handler: @escaping @Sendable (APIRequest) async throws -> Reply<Output>
    ) {
        let status = HTTPResponse.Status(success: endpoint.details.statuses[0])
        self.endpoint = endpoint.details
        handle = { call in try await handler(call).response(defaultStatus: status) }
    }

    /// Binds a handler that needs no input.
    convenience init<Path, Input, Output>(
        _ endpoint: Endpoint<Path, Input, Output>,
        _ handler: @escaping @Sendable (APIRequest) async throws -> Reply<Output>
    ) {
        self.init(endpoint) { call, _ in try await handler(call) }
    }

    /// Handles a request so that its `Reply` can say what it does to calls.
    func watchingRoutes(_ call: APIRequest) async throws -> Response {
        guard endpoint.isWrite else { return try await handle(call) }
        return try await RouteWatch(of: call.requestID).observing { try await handle(call) }
    }

    var method: HTTPRequest.Method { HTTPRequest.Method(endpoint.method.rawValue) ?? .get }
    var paths: [String] { [endpoint.path, Spelling.american[endpoint.path]].compactMap(\.self) }
}
