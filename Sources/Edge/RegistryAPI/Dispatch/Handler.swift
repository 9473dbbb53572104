import HTTPTypes
import Hummingbird
import Registry
import RegistryContract
import RegistryHTTP

/// An endpoint of the contract, and the code that answers it.
final class Handler: Sendable {
    typealias Action = @Sendable (APIRequest) async throws -> Response

    let endpoint: EndpointDetails
    let handle: Action

    /// Binds an action, which is called only if the request's body or query string matches the contract.
    @inline(never)
    init<Path, Input, Output>(
        _ endpoint: Endpoint<Path, Input, Output>,
        _ action: @escaping @Sendable (APIRequest, Model<Input>) async throws -> Reply<Output>
    ) {
        let (status, isBulk) = (
            HTTPResponse.Status(success: endpoint.details.statuses[0]), endpoint.details.traits.contains(.bulk)
        )
        self.endpoint = endpoint.details
        let handle: Action = { call in
            try await action(call, try await call.input(isBulk: isBulk)).response(defaultStatus: status)
        }
        // `Imports` needs a turn only while it takes the file.
        self.handle = isBulk && !endpoint.details.traits.contains(.takesCSV) ? Self.uploading(handle) : handle
    }

    /// Passes a long body to `Uploads`.
    private static func uploading(_ handle: @escaping Action) -> Action {
        { call in
            guard Uploads.isLong(call.request, limit: call.configuration.bodyLimit) else {
                return try await handle(call)
            }
            return try await call.configuration.uploads.run(for: call.caller) { () async throws in
                try await handle(call)
            }.get()
        }
    }

    /// Binds an action that validates the body itself. Only the fields of a number need this.
    init<Path, Input, Output>(
        uncheckedBody endpoint: Endpoint<Path, Input, Output>,
        _ action: @escaping @Sendable (APIRequest) async throws -> Reply<Output>
    ) {
        let status = HTTPResponse.Status(success: endpoint.details.statuses[0])
        self.endpoint = endpoint.details
        handle = { call in try await action(call).response(defaultStatus: status) }
    }

    /// Binds an action that needs no input.
    convenience init<Path, Input, Output>(
        _ endpoint: Endpoint<Path, Input, Output>,
        _ action: @escaping @Sendable (APIRequest) async throws -> Reply<Output>
    ) {
        self.init(endpoint) { call, _ in try await action(call) }
    }

    /// Handles a request so that its `Reply` can say what it does to calls.
    func watchingRoutes(_ call: APIRequest) async throws -> Response {
        guard endpoint.isWrite else { return try await handle(call) }
        return try await RouteWatch(of: call.requestID).observing { try await handle(call) }
    }

    var method: HTTPRequest.Method { HTTPRequest.Method(endpoint.method.rawValue) ?? .get }
    var paths: [String] { [endpoint.path, Spelling.american[endpoint.path]].compactMap(\.self) }
}
