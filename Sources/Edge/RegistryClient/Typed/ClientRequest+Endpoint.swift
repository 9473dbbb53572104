import Formats
import NIOHTTP1
import Numbering
import RegistryContract

extension ClientRequest {
    /// Builds the request for an endpoint. `input` becomes the body or the query string, as the endpoint declares.
    init(
        _ endpoint: EndpointDetails,
        _ arguments: [String],
        _ input: JSONValue,
        id: RequestID?,
        for configuration: ClientConfiguration
    ) {
        var arguments = arguments[...]
        let segments = endpoint.path.split(separator: "/").map { segment in
            segment.hasPrefix("{") ? PercentEncoding.encode(arguments.popFirst() ?? "") : String(segment)
        }
        self.init(method: HTTPMethod(rawValue: endpoint.method.rawValue), path: "/" + segments.joined(separator: "/"))
        self.endpoint = endpoint
        if endpoint.isWrite { requestID = id ?? .random() }
        if endpoint.input.role == .requestBody {
            saysDryRunInBody = endpoint.hasDryRunInBody
            body = .json(saysDryRunInBody && configuration.isDryRun ? input.setting("dryRun", true) : input)
        } else {
            query = (input.members ?? []).map { ($0.name, $0.value.text ?? String($0.value.bool ?? false)) }
        }
        isBulk = endpoint.traits.contains(.bulk)
        if isBulk {
            timeout = max(configuration.timeout, RegistryClient.bulkTimeout)
            attemptTimeout = RegistryClient.bulkAttemptTimeout
        } else if endpoint.traits.contains(.hashesSecret) {
            timeout = configuration.hashingTimeout
            attemptTimeout = max(configuration.attemptTimeout, configuration.hashingTimeout)
        }
    }
}
