import Compression
import HTTPTypes
import Hummingbird
import Logging
import NIOCore
import NIOEmbedded
import Numbering
import Registry
import RegistryAPI
import RegistryHTTP
import RegistryTestSupport
import Synchronization
import Testing

/// The product under test: the real router and registry, called without a socket.
struct TestServer: Sendable {
    /// Sessions outlive the clock's jumps, so that a stale one fails because it was ended and not by chance.
    static var sessions: SessionPolicy {
        var sessions = SessionPolicy()
        sessions.idle = 3_650 * Time.day
        sessions.absolute = 3_650 * Time.day
        return sessions
    }

    static var configuration: APIConfiguration {
        var configuration = APIConfiguration()
        // An event stream ends after its first page.
        configuration.streams.lifetime = .zero
        return configuration
    }

    private static let channel = NIOAsyncTestingChannel()
    private static let logger = Logger(label: "model") { _ in SwiftLogNoOpLogHandler() }

    let registry: Registry
    private let responder: RouterResponder<APIRequestContext>

    /// Building the router takes half of a short-lived server's time, so it has only the declared endpoints.
    init(_ registry: Registry) {
        self.registry = registry
        let router = Router(context: APIRequestContext.self)
        RegistryAPI.addEndpoints(to: router, registry: registry, configuration: Self.configuration.following(registry))
        responder = router.buildResponder()
    }

    /// Makes one pass over the background work that is due. No other code in these tests starts background work.
    func runDueWork() async {
        // A port order takes one pass for each state that it goes through.
        for _ in 0..<2 { await registry.portOrders.workOnce() }
        await registry.runDueWork()
        // An approved proposal starts its merger after the mergers' turn, and it must not write behind the oracle's back.
        await registry.mergers.scheduler.finishSteps(of: registry.mergers.progress)
    }

    func respond(to request: Request, token: String?) async throws -> Reply {
        var headers = request.headers
        headers[.authorization] = token.map { "Bearer " + $0 }
        headers[try #require(HTTPField.Name("Idempotency-Key"))] = request.idempotencyKey
        let body = ByteBuffer(string: request.payload ?? "")
        headers[.contentLength] = String(body.readableBytes)
        if body.readableBytes > 0 { headers[.contentType] = request.csv == nil ? "application/json" : "text/csv" }
        let head = HTTPRequest(
            method: try #require(HTTPRequest.Method(request.method)),
            scheme: "http",
            authority: "localhost",
            path: request.uri,
            headerFields: headers
        )
        let response = try await responder.respond(
            to: Hummingbird.Request(head: head, body: RequestBody(buffer: body)),
            context: APIRequestContext(source: .init(channel: Self.channel, logger: Self.logger))
        )
        let collector = BodyCollector()
        try await response.body.write(collector)
        var bytes = collector.bytes.withLock { $0 }
        if response.headers[.contentType] == "application/gzip" {
            bytes = try Unpacker.contents(of: bytes, sizeLimit: 64 << 20)
        }
        return Reply(status: response.status.code, headers: response.headers, bytes: bytes)
    }
}

private final class BodyCollector: ResponseBodyWriter, Sendable {
    let bytes = Mutex<[UInt8]>([])

    func write(_ buffer: ByteBuffer) {
        let piece = buffer.withUnsafeReadableBytes { Array($0) }
        bytes.withLock { $0 += piece }
    }

    func finish(_ trailingHeaders: HTTPFields?) {}
}
