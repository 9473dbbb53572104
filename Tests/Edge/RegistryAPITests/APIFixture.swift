import Formats
import HTTPTypes
import Hummingbird
import HummingbirdTesting
import Logging
import NIOCore
import Numbering
import Paxos
import Registry
import RegistryAPI
import RegistryHTTP
import RegistryTestSupport
import Testing

/// The complete API on an in-memory registry, with helpers for sending requests.
struct APIFixture: Sendable {
    let core: RegistryFixture
    let app: Application<APIResponder>

    init(
        limits: RegistryLimits = RegistryFixture.limits,
        streams: StreamSettings = StreamSettings(),
        onReading: @escaping @Sendable () -> Void = {}
    ) async throws {
        let core = try await RegistryFixture(limits: limits)
        self.init(core, registry: core.registry, streams: streams, onReading: onReading)
    }

    /// Another node of the cluster, whose tables are not loaded yet.
    func starting() -> APIFixture {
        let registers = MemoryRegisters(beside: core.registers, node: NodeID(2))
        return APIFixture(core, registry: core.registry(on: registers), streams: StreamSettings())
    }

    /// Another node of the cluster, which hears of nothing that happens from now on.
    func lagging(limits: RegistryLimits = RegistryFixture.limits, afterCatchingUp: Bool = false) async -> APIFixture {
        let peer = await core.peer(NodeID(2), limits: limits)
        if afterCatchingUp { peer.registers.fallBehindAfterCatchingUp() } else { peer.registers.fallBehind() }
        return APIFixture(core, registry: peer.registry, streams: StreamSettings())
    }

    init(
        _ core: RegistryFixture,
        registry: Registry,
        streams: StreamSettings,
        cluster: String = "",
        orderQueue: RequestQueue? = nil,
        imports: ImportJobs = ImportJobs(),
        log: any LogHandler = SwiftLogNoOpLogHandler(),
        onReading: @escaping @Sendable () -> Void = {}
    ) {
        self.core = core
        var configuration = APIConfiguration(
            additionalMetrics: { "e164_test 1\n" }
        ).following(registry)
        configuration.numbering = { [numbering = configuration.numbering] in
            onReading()
            return numbering()
        }
        (configuration.streams, configuration.imports) = (streams, imports)
        configuration.cluster = cluster
        if let orderQueue { configuration.orderQueue = orderQueue }
        let responder = RegistryAPI.responder(registry: registry, configuration: configuration)
        let logger = Logger(label: "test") { _ in log }
        app = Application(responder: responder, logger: logger)
    }

    /// Sends one request.
    ///
    /// Pass `nil` as `token` for an unauthenticated request.
    func ask(
        _ method: HTTPRequest.Method,
        _ path: String,
        as token: String? = nil,
        _ body: String? = nil,
        key: String? = nil,
        headers: HTTPFields = [:]
    ) async throws -> Reply {
        var headers = headers
        if let token { headers[.authorization] = "Bearer " + token }
        if let key { headers[.idempotencyKey] = key }
        if body != nil, headers[.contentType] == nil { headers[.contentType] = "application/json" }
        return try await ask(method, path, bytes: body.map { Array($0.utf8) }, headers: headers)
    }

    /// Sends a body that need not be text, with only these headers.
    func ask(_ method: HTTPRequest.Method, _ path: String, bytes: [UInt8]?, headers: HTTPFields) async throws -> Reply {
        try await app.test(.router) { client in
            let buffer = bytes.map { ByteBuffer(bytes: $0) }
            let response = try await client.executeRequest(uri: path, method: method, headers: headers, body: buffer)
            return Reply(response)
        }
    }
}

/// A response, with its body read.
struct Reply: Sendable {
    let status: Int
    let headers: HTTPFields
    let bytes: [UInt8]
    let text: String
    /// `nil` if the body is not JSON.
    let json: JSONValue?

    init(_ response: TestResponse) {
        status = response.status.code
        headers = response.headers
        bytes = Array(response.body.readableBytesView)
        text = String(decoding: bytes, as: UTF8.self)
        json = try? JSONParser.parse(text)
    }

    var code: String? { json?["code"]?.string }

    subscript(name: String) -> JSONValue? { json?[name] }
}

extension HTTPField.Name {
    static let idempotencyKey = HTTPField.Name.made("Idempotency-Key")
    static let requestID = HTTPField.Name.made("Request-Id")
    static let cluster = HTTPField.Name.made("E164-Cluster")
    static let dryRun = HTTPField.Name.made("Dry-Run")
    static let changesCursor = HTTPField.Name.made("Changes-Cursor")
    static let replayed = HTTPField.Name.made("Idempotency-Replayed")

    private static func made(_ name: String) -> HTTPField.Name {
        guard let name = HTTPField.Name(name) else { preconditionFailure("\(name) is a header name") }
        return name
    }
}
