import Formats
import Numbering
import RegistryContract

/// An action on a port. The raw value is the last component of its API path.
@nonexhaustive(warn)
public enum PortStep: String, CaseIterable, Sendable {
    /// The request body accepts `ocn`, the gaining carrier.
    case handOver = "hand-over"
    /// The request body accepts `dueAt`.
    case approve
    /// The request body accepts `cause`.
    case reject
    /// The request body accepts `cause`.
    case dispute
    case cancel
    case restore
    case resubmit

    fileprivate var endpoint: EndpointDetails {
        switch self {
        case .handOver: API.v1.ports.handOver.details
        case .approve: API.v1.ports.approve.details
        case .reject: API.v1.ports.reject.details
        case .dispute: API.v1.ports.dispute.details
        case .cancel: API.v1.ports.cancel.details
        case .restore: API.v1.ports.restore.details
        case .resubmit: API.v1.ports.resubmit.details
        }
    }
}

@available(*, deprecated, message: "Use the typed methods under `client.v1`.")
extension RegistryClient {
    /// Sets the porting PIN to `chosen`, or to a generated PIN if `chosen` is `nil`.
    public func setPIN(_ number: String, chosen: String? = nil, id: RequestID? = nil) async throws(ClientError)
        -> JSONValue
    {
        let request = v1.ports.pin.create.request(number, id: id) {
            $0.mode = chosen == nil ? .generate : .set
            $0.pin = chosen
        }
        return try await value(request)
    }

    /// Clears the porting PIN.
    public func clearPIN(_ number: String, id: RequestID? = nil) async throws(ClientError) -> JSONValue {
        try await value(v1.ports.pin.remove.request(number, id: id))
    }

    /// Returns the porting PIN's status.
    public func pinStatus(_ number: String) async throws(ClientError) -> JSONValue {
        try await value(v1.ports.pin.status.request(number))
    }

    /// Checks whether a number is portable and, if it is not, returns the reasons.
    public func portability(_ number: String, ocn: String? = nil) async throws(ClientError) -> JSONValue {
        try await value(v1.ports.check.request(number) { $0[text: \.ocn] = ocn })
    }

    /// Returns a number's port status.
    public func port(_ number: String) async throws(ClientError) -> JSONValue {
        try await value(v1.ports.show.request(number))
    }

    /// Requests a port-in to `ocn`, or to the API key's carrier if it is `nil`.
    ///
    /// Without a `pin`, the losing carrier must approve, and validates `details` against its customer service record
    /// (CSR).
    public func requestPort(
        _ number: String,
        ocn: String? = nil,
        pin: String? = nil,
        isSimple: Bool = true,
        details: [JSONValue.Member] = [],
        id: RequestID? = nil
    ) async throws(ClientError) -> JSONValue {
        let request = v1.ports.create.request(number, id: id) {
            $0.simple = isSimple
            $0[text: \.ocn] = ocn
            $0.pin = pin
            $0 = Model(unchecked: .object(($0.json.members ?? []) + details))
        }
        return try await value(request)
    }

    /// Performs an action on a port. The node checks whether it is allowed.
    public func port(
        _ number: String,
        _ step: PortStep,
        _ details: [JSONValue.Member] = [],
        version: Int? = nil,
        id: RequestID? = nil
    ) async throws(ClientError) -> JSONValue {
        var request = ClientRequest(step.endpoint, [number], .object(details), id: id, for: configuration)
        request.expectedVersion = version
        return try await value(request)
    }
}
