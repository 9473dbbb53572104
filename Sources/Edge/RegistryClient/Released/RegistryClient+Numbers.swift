import Formats
import NIOHTTP1
import Numbering
import RegistryContract

@available(*, deprecated, message: "Use the typed methods under `client.v1`.")
extension RegistryClient {
    /// Returns the API path of a phone number. The number can be in any format, because the node parses it.
    public static func path(number: String, _ rest: String = "") -> String {
        API.v1.numbers.list.details.path + "/" + PercentEncoding.encode(number) + rest
    }

    /// Returns the fields of a number that the caller may see. `isLocal` reads from one node instead of a quorum.
    public func number(_ number: String, isLocal: Bool = false) async throws(ClientError) -> JSONValue {
        try await value(v1.numbers.show.request(number) { $0.consistency = isLocal ? .local : nil })
    }

    /// Allocates an available number to `ocn`, or to the API key's carrier if it is `nil`. `fields` holds initial
    /// values by field name, such as `cnam`.
    public func allocate(
        _ number: String,
        ocn: String? = nil,
        fields: [JSONValue.Member] = [],
        id: RequestID? = nil
    ) async throws(ClientError) -> JSONValue {
        let holder = ocn.map { [JSONValue.Member("ocn", .string($0))] } ?? []
        return try await change(number, API.v1.numbers.allocate.details, holder + fields, version: nil, id: id)
    }

    /// Updates a number's fields. A `null` value clears a field. If `version` is set, it must be the current version.
    public func update(
        _ number: String,
        fields: [JSONValue.Member],
        version: Int? = nil,
        id: RequestID? = nil
    ) async throws(ClientError) -> JSONValue {
        try await change(number, API.v1.numbers.update.details, fields, version: version, id: id)
    }

    /// Releases a number.
    public func release(
        _ number: String,
        version: Int? = nil,
        id: RequestID? = nil
    ) async throws(ClientError) -> JSONValue {
        try await value(v1.numbers.release.request(number, version: version, id: id))
    }

    /// Changes a number's lifecycle state. The node checks whether the transition is allowed.
    ///
    /// `details` are members of the request body, such as a reservation's `days`. If `version` is set, it must be the
    /// current version.
    public func move(
        _ number: String,
        _ move: NumberMove,
        _ details: [JSONValue.Member] = [],
        version: Int? = nil,
        id: RequestID? = nil
    ) async throws(ClientError) -> JSONValue {
        try await change(number, move.endpoint, details, version: version, id: id)
    }

    /// Sends a write whose body has members that the caller named.
    private func change(
        _ number: String,
        _ endpoint: EndpointDetails,
        _ members: [JSONValue.Member],
        version: Int?,
        id: RequestID?
    ) async throws(ClientError) -> JSONValue {
        var request = ClientRequest(endpoint, [number], .object(members), id: id, for: configuration)
        request.expectedVersion = version
        return try await value(request)
    }

    /// Looks up numbers in bulk and returns one row per input, in order. If `since` is a time or day, each row says
    /// whether the number was disconnected after it.
    public func lookUp(_ texts: [String], since: String? = nil) async throws(ClientError) -> RegistryPage {
        let request = v1.numbers.lookUp.request(()) {
            $0.numbers = texts
            $0[text: \.since] = since
        }
        let response = try await send(request)
        return try RegistryPage(response, node: configuration.nodes[response.node])
    }

    /// Returns a number's routing, from one node's local data.
    public func route(of number: String) async throws(ClientError) -> JSONValue {
        try await value(v1.routes.show.request(number))
    }

    /// Returns the routing of many numbers, in order.
    public func routes(of numbers: [String]) async throws(ClientError) -> RegistryPage {
        let response = try await send(v1.routes.lookUp.request(()) { $0.numbers = numbers })
        return try RegistryPage(response, node: configuration.nodes[response.node])
    }

    /// Allocates, updates or releases numbers in bulk. `order` is the API's request body.
    public func order(_ order: JSONValue, id: RequestID? = nil) async throws(ClientError) -> JSONValue {
        try await value(ClientRequest(API.v1.orders.place.details, [], order, id: id, for: configuration))
    }
}
