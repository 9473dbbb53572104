public import HTTPTypes
import Hummingbird
import HummingbirdCore
import Logging
import NIOCore
import ServiceLifecycle
import Synchronization

/// A loopback server that stands in for an external service. It returns the responses that a test specifies and records
/// the requests.
public final class LocalServer: Sendable {
    public struct Asked: Sendable {
        public var method: HTTPRequest.Method
        /// Without the query, still percent-encoded.
        public var path: String
        /// As it was sent; empty when there is none.
        public var query: String
        public var headers: HTTPFields
        public var body: String
    }

    public struct Reply: Sendable {
        public var status: Int
        public var body: String
        public var headers: HTTPFields

        public init(_ status: Int, _ body: String, headers: HTTPFields = [:]) {
            self.status = status
            self.body = body
            self.headers = headers
        }
    }

    /// `count` is the number of requests before this one.
    public typealias Behavior = @Sendable (_ asked: Asked, _ count: Int) async -> Reply

    private let log = Mutex<[Asked]>([])
    private let behavior: Behavior

    public init(_ behavior: @escaping Behavior) {
        self.behavior = behavior
    }

    /// All requests received so far.
    public var asked: [Asked] { log.withLock { $0 } }

    /// Listens on a free port while `body` runs. `body` gets the server's address, such as `http://127.0.0.1:49152`.
    public func run(_ body: @escaping @Sendable (_ address: String) async throws -> Void) async throws {
        let (ports, continuation) = AsyncStream.makeStream(of: Int.self, bufferingPolicy: .bufferingNewest(1))
        let router = Router()
        for path in ["/", "**"] {
            for method in [HTTPRequest.Method.get, .post] {
                router.on(RouterPath(path), method: method) { [self] request, _ in try await answer(request) }
            }
        }
        let application = Application(
            router: router,
            configuration: ApplicationConfiguration(address: .hostname("127.0.0.1", port: 0)),
            onServerRunning: { channel in
                if let port = channel.localAddress?.port { continuation.yield(port) }
            },
            // Cancellation at the end of a test is expected.
            logger: Logger(label: "local server") { _ in SwiftLogNoOpLogHandler() }
        )
        var configuration = ServiceGroupConfiguration(
            services: [.init(service: application)],
            logger: application.logger
        )
        // Clients can keep their connections open for a long time.
        configuration.maximumGracefulShutdownDuration = .milliseconds(50)
        let services = ServiceGroup(configuration: configuration)
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { try await services.run() }
            var iterator = ports.makeAsyncIterator()
            guard let port = await iterator.next() else { return }
            try await body("http://127.0.0.1:\(port)")
            // Do not stop by canceling: a connection accepted at that moment would crash the whole process.
            await services.triggerGracefulShutdown()
        }
    }

    private func answer(_ request: Request) async throws -> Response {
        let body = try await request.body.collect(upTo: 1 << 20)
        let asked = Asked(
            method: request.method,
            path: request.uri.path,
            query: request.uri.query ?? "",
            headers: request.headers,
            body: String(buffer: body)
        )
        let count = log.withLock { log in
            log.append(asked)
            return log.count - 1
        }
        let reply = await behavior(asked, count)
        return Response(
            status: HTTPResponse.Status(code: reply.status),
            headers: reply.headers,
            body: .init(byteBuffer: ByteBuffer(string: reply.body))
        )
    }
}
