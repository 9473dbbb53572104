import Formats
import RegistryContract

/// Generates the OpenAPI 3.1 document from the contract's endpoints.
struct APIDocument {
    private let endpoints: [EndpointDetails]

    init(_ endpoints: [EndpointDetails]) {
        self.endpoints = endpoints
    }

    var json: JSONValue {
        [
            "openapi": "3.1.0",
            "info": [
                "title": "e164.space", "version": "1", "description": .string(Self.introduction),
                "license": ["name": "MIT", "identifier": "MIT"],
            ],
            "servers": [["url": "/"]],
            "paths": paths,
            "webhooks": ["event": ["post": Self.webhook]],
            "components": ["securitySchemes": ["apiKey": ["type": "http", "scheme": "bearer"]], "schemas": schemas],
        ]
    }

    private static let introduction = """
        A decentralized telephone number registry. Errors are RFC 9457 problem details. Every write accepts an \
        Idempotency-Key header and can be retried on any node. Requests can spell every name in camelCase or snake_case. \
        With a header such as E164-Country: US, numbers without a country code are read in that country. \
        Later releases add members and values to responses, so x-extensible-enum lists only the values known today. \
        An operation's x-scopes says what an API key needs: every scope in allOf, one in anyOf, and each conditional \
        scope when its condition applies.
        """

    /// The request that a node sends to a webhook's URL.
    private static var webhook: JSONValue {
        let headers = API.HookEvent.headers.map {
            DocumentedOperation.parameter($0.slot, in: "header", isRequired: true)
        }
        let content: JSONValue = ["application/json": ["schema": API.HookEvent.shape.layout.reference]]
        return [
            "summary": "Receive a number event or a test event", "operationId": "receive-event", "tags": ["hooks"],
            "security": [], "parameters": .array(headers), "requestBody": ["required": true, "content": content],
            "responses": [
                "2XX": ["description": "The event was received."],
                "410": ["description": "The node disables the webhook."],
                "default": ["description": "The node sends the event again later, and honors Retry-After."],
            ],
        ]
    }

    /// Every schema that the endpoints refer to, directly or through other schemas, sorted by name.
    private var schemas: JSONValue {
        var found: [String: JSONValue] = [:]
        var pending = [
            API.ProblemDetails.shape.layout, API.DirectoryError.shape.layout, API.HookEvent.shape.layout,
            API.Preview.shape.layout,
        ]
        for endpoint in endpoints {
            pending += [endpoint.input, endpoint.output] + endpoint.media.compactMap { $0.items?.shape.layout }
        }
        while let layout = pending.popLast() {
            guard layout.role == .requestBody || layout.role == .response else { continue }
            if !layout.variants.isEmpty {
                pending += layout.variants.map(\.layout)
            } else if let earlier = found.updateValue(layout.schema, forKey: layout.name) {
                precondition(earlier == layout.schema, "two shapes are named \(layout.name)")
            } else {
                pending += layout.slots.flatMap(\.syntax.shapes)
            }
        }
        return .object(found.sorted { $0.key < $1.key }.map { .init($0.key, $0.value) })
    }

    private var paths: JSONValue {
        var paths: [JSONValue.Member] = []
        for endpoint in endpoints {
            if !paths.contains(where: { $0.name == endpoint.path }) {
                paths.append(.init(endpoint.path, Self.pathItem(endpoints.filter { $0.path == endpoint.path })))
            }
        }
        return .object(paths)
    }

    private static func pathItem(_ endpoints: [EndpointDetails]) -> JSONValue {
        let parameters: [JSONValue] = endpoints[0].pathParameters.map { name, schema in
            ["name": .string(name), "in": "path", "required": true, "schema": schema]
        }
        return .object(
            omittingNil: [("parameters", parameters.isEmpty ? nil : .array(parameters))]
                + endpoints.map { ($0.method.rawValue.lowercased(), DocumentedOperation(endpoint: $0).json) }
        )
    }
}
