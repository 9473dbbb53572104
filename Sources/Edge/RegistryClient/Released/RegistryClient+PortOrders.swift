import Formats
import Numbering
import RegistryContract

/// An action on a port order. The raw value is the last component of its API path.
@nonexhaustive(warn)
public enum PortOrderStep: String, CaseIterable, Sendable {
    case approve
    /// The request body accepts `cause`.
    case reject
    case cancel
    /// The request body accepts `dueAt`.
    case move

    fileprivate var endpoint: EndpointDetails {
        switch self {
        case .approve: API.v1.portOrders.approve.details
        case .reject: API.v1.portOrders.reject.details
        case .cancel: API.v1.portOrders.cancel.details
        case .move: API.v1.portOrders.reschedule.details
        }
    }
}

/// Port orders, which port many numbers at the same time.
@available(*, deprecated, message: "Use the typed methods under `client.v1`.")
extension RegistryClient {
    /// Places a port order. `order` is the API's request body.
    public func placePortOrder(_ order: JSONValue, id: RequestID? = nil) async throws(ClientError) -> JSONValue {
        try await value(ClientRequest(API.v1.portOrders.place.details, [], order, id: id, for: configuration))
    }

    /// A port order with all its numbers.
    public func portOrder(_ id: String) async throws(ClientError) -> JSONValue {
        try await value(v1.portOrders.show.request(id))
    }

    /// Performs an action on a port order. The node checks whether it is allowed. `members` has the action's
    /// parameters, plus `numbers` to apply it to only some numbers.
    public func portOrder(
        _ id: String,
        _ step: PortOrderStep,
        _ members: [JSONValue.Member] = [],
        request: RequestID? = nil
    ) async throws(ClientError) -> JSONValue {
        try await value(ClientRequest(step.endpoint, [id], .object(members), id: request, for: configuration))
    }
}
