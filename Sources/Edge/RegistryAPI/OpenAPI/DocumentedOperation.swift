import Formats
import HTTPTypes
import RegistryContract
import RegistryHTTP

/// One endpoint as an operation in the OpenAPI document.
struct DocumentedOperation {
    let endpoint: EndpointDetails

    var json: JSONValue {
        let security: JSONValue =
            switch endpoint.access {
            case .required: [["apiKey": []]]
            case .optional: [[:], ["apiKey": []]]
            case .ignored: []
            }
        let words = endpoint.path.split { !$0.isLetter && !$0.isNumber }.map(String.init)
        let segments = endpoint.path.split(separator: "/")
        let scopes: DocumentedScopes? = endpoint.access == .ignored ? nil : DocumentedScopes(rule: endpoint.scope)
        let description: JSONValue? = JSONValue.string(ifPresent: scopes?.text)
        return .object(omittingNil: [
            ("summary", .string(endpoint.summary)),
            ("description", description),
            ("operationId", .string(([endpoint.method.rawValue.lowercased()] + words).joined(separator: "-"))),
            ("tags", [.string(segments.count > 1 ? String(segments[1]) : "operations")]),
            ("security", security),
            ("x-scopes", scopes?.json),
            ("parameters", parameters.isEmpty ? nil : .array(parameters)),
            ("requestBody", requestBody),
            ("responses", .object(successes + preview + failures)),
        ])
    }

    // MARK: - Request

    private var parameters: [JSONValue] {
        var query = endpoint.input.role == .query ? endpoint.input.slots : []
        if endpoint.takesDryRun { query += API.DryRunQuery.shape.layout.slots }
        if endpoint.hasDryRunInBody { query.append(API.DryRunQuery.forBody.slot) }
        if endpoint.takesPreview {
            let names = query.map(\.name)
            query += API.PreviewQuery.shape.layout.slots.filter { !names.contains($0.name) }
        }
        var headers = endpoint.headers
        if endpoint.isWrite { headers.append(Member.idempotencyKey.slot) }
        if endpoint.traits.contains(.takesVersion) { headers += [Member.ifMatch.slot, Member.expectedCluster.slot] }
        return query.map { Self.parameter($0, in: "query") } + headers.map { Self.parameter($0, in: "header") }
    }

    static func parameter(_ slot: Slot, in place: JSONValue, isRequired: Bool = false) -> JSONValue {
        .object(omittingNil: [
            ("name", .string(slot.name)), ("in", place), ("required", isRequired || slot.isRequired ? true : nil),
            ("description", .string(ifPresent: slot.about)), ("schema", slot.schema(in: .query)),
        ])
    }

    private var requestBody: JSONValue? {
        if endpoint.traits.contains(.takesCSV) {
            let schema = Self.schema(ofFile: "text/csv").setting("minLength", 1)
            let about: JSONValue = "Text is UTF-8, unless it has a byte order mark or Content-Type names its `charset`."
            return ["description": about, "required": true, "content": ["text/csv": ["schema": schema]]]
        }
        guard endpoint.input.role == .requestBody else { return nil }
        return [
            "required": .bool(!endpoint.input.canBeEmpty),
            "content": ["application/json": ["schema": endpoint.input.reference]],
        ]
    }

    // MARK: - Responses

    private var successes: [JSONValue.Member] {
        var headers = endpoint.responseHeaders.sorted { $0.key < $1.key }.map { Self.header($0.key, $0.value) }
        if endpoint.traits.contains(.returnsVersion) {
            headers += [
                Self.header("ETag", "The record's version."),
                Self.header("E164-Cluster", "The ID of the cluster that the version is from."),
            ]
        }
        if !endpoint.isRefusedWhenBehind {
            headers.append(Self.header("E164-Current", "`false` if the answer is from a copy that may be old."))
        }
        if endpoint.takesDryRun || endpoint.hasDryRunInBody {
            headers.append(Self.header("Dry-Run", "`true` if nothing was written."))
        }
        if endpoint.isWrite {
            headers += [
                Self.header("Idempotency-Key", "The key that you sent, or the key that the node generated."),
                Self.header("Idempotency-Replayed", "`true` if an earlier attempt already took effect."),
            ]
        }
        return endpoint.statuses.map { status in
            // A media type such as `application/rdap+json` replaces `application/json`.
            let jsonType = endpoint.media.first { $0.type.hasSuffix("+json") }?.type ?? "application/json"
            var content = endpoint.media.filter { $0.type != jsonType }.map(Self.content)
            if endpoint.output.role == .response {
                let layout = endpoint.output.variants.first { $0.status == status }?.layout ?? endpoint.output
                content.insert(.init(jsonType, ["schema": layout.reference]), at: 0)
            }
            let response = JSONValue.object(omittingNil: [
                ("description", .string(HTTPResponse.Status(success: status).reasonPhrase)),
                ("headers", headers.isEmpty ? nil : .object(headers)),
                ("content", content.isEmpty ? nil : .object(content)),
            ])
            return .init("\(status)", response)
        }
    }

    private var preview: [JSONValue.Member] {
        let response: JSONValue = [
            "description": "The response to `preview=true`. Nothing was written.",
            "content": ["application/json": ["schema": API.Preview.shape.layout.reference]],
        ]
        return endpoint.takesPreview ? [.init("\(Handler.previewStatus.code)", response)] : []
    }

    /// OpenAPI 3.1 can't describe the values inside a stream or a file, so an extension refers to their schema.
    private static func content(_ media: Media) -> JSONValue.Member {
        let file = schema(ofFile: media.type)
        guard let (shape, about) = media.items else { return .init(media.type, ["schema": file]) }
        let described = file.setting("description", .string(about))
        return .init(media.type, ["schema": described, "x-item-schema": shape.layout.reference])
    }

    /// The format `binary` tells client generators to pass the bytes through. CSV has it too, because an imported file
    /// can be compressed or in any encoding.
    private static func schema(ofFile type: String) -> JSONValue {
        let isBinary = ["text/csv", "application/gzip", "application/pkix-crl"].contains(type)
        return isBinary ? ["type": "string", "format": "binary"] : ["type": "string"]
    }

    private static func header(_ name: String, _ description: String) -> JSONValue.Member {
        .init(name, ["description": .string(description), "schema": ["type": "string"]])
    }

    private var failures: [JSONValue.Member] {
        let statuses = Dictionary(grouping: Set(endpoint.problems + standardProblems)) {
            (endpoint.isRDAP ? RDAPErrors.status(of: $0) : $0.status).code
        }
        var content: JSONValue =
            endpoint.isRDAP
            ? [RDAPEndpoints.mediaType.type: ["schema": API.DirectoryError.shape.layout.reference]]
            : [Problem.mediaType: ["schema": API.ProblemDetails.shape.layout.reference]]
        if endpoint.path == API.v1.numbers.callerName.details.path {
            let empty: JSONValue = ["type": "string", "maxLength": 0, "description": "With `format=text`."]
            content = content.setting("text/plain", ["schema": empty])
        }
        return statuses.sorted { $0.key < $1.key }.map { status, codes in
            let codes = codes.sorted { $0.rawValue < $1.rawValue }
            let retry = Self.header("Retry-After", "The number of seconds to wait before retrying.")
            let response = JSONValue.object(omittingNil: [
                ("description", .string(codes.map { "`\($0.rawValue)`: \($0.title)." }.joined(separator: " "))),
                ("headers", status == 429 || status == 503 ? .object([retry]) : nil),
                ("content", content),
            ])
            return .init("\(status)", response)
        }
    }

    /// The problems that any endpoint of this kind can produce.
    private var standardProblems: [ProblemCode] {
        var codes: [ProblemCode] = endpoint.isServedWhenBehind ? [.internal] : [.internal, .notReady]
        guard endpoint.access != .ignored || endpoint.isWrite else { return codes }
        codes += [
            .unauthorised, .forbidden, .malformedHeader, .field, .unknownField, .unreadable, .notReady, .noQuorum,
            .overloaded, .stopping,
        ]
        if endpoint.path.contains("{") { codes.append(.noSuchResource) }
        if endpoint.isWrite {
            codes += [
                .malformedBody, .bodyTooLarge, .unsupportedMediaType, .malformedJSON, .diskFull, .noStorage, .clockOff,
                .unknownOutcome, .requestIDReused, .tooManyChanges, .forked, .upgradeNeeded,
            ]
        }
        if endpoint.traits.contains(.takesVersion) { codes.append(.versionMismatch) }
        return codes
    }
}
