import Hummingbird
import HummingbirdCore
import Logging
import NIOCore
import NIOPosix
import Node
import ServiceLifecycle
import UnixSignals

/// An HTTP server configured like a node's, with one route that reads the request body and responds immediately.
enum HTTPBound {
    /// Serves `POST /v1/numbers/{number}/allocate` on loopback, with status 201 and a fixed-size body, until SIGINT or
    /// SIGTERM.
    ///
    /// - Parameters:
    ///   - port: The port to listen on, or 0 for any free port.
    ///   - bodyBytes: The size of the response body.
    ///   - logger: The logger for connection errors.
    ///   - onReady: Called with the port once the server is listening.
    /// - Throws: The error from opening the port.
    static func serve(
        port: Int,
        bodyBytes: Int,
        logger: Logger,
        onReady: @escaping @Sendable (_ port: Int) -> Void
    ) async throws {
        ThreadPolicy.preferThroughput()
        let clients = MultiThreadedEventLoopGroup(numberOfThreads: System.coreCount)
        let answer = ByteBuffer(repeating: UInt8(ascii: "0"), count: bodyBytes)
        let router = Router()
        router.post("/v1/numbers/{number}/allocate") { request, _ in
            _ = try await request.body.collect(upTo: 1 << 16)
            return Response(
                status: .created,
                headers: [.contentType: "application/json"],
                body: ResponseBody(byteBuffer: answer)
            )
        }
        let responder = router.buildResponder()
        let connections = ConnectionTable()
        let server = ClientChannel(connections: connections) { request, channel in
            let context = BasicRequestContext(source: ApplicationRequestContextSource(channel: channel, logger: logger))
            return (try? await responder.respond(to: request, context: context)) ?? Response(status: .notFound)
        }.listening(at: .hostname("127.0.0.1", port: port), limits: connections.limits, on: clients, logger: logger) {
            listener in
            onReady(listener.localAddress?.port ?? port)
        }
        let group = ServiceGroup(
            configuration: ServiceGroupConfiguration(
                services: [.init(service: server, serviceName: "HTTP")],
                gracefulShutdownSignals: [.sigterm, .sigint],
                logger: logger
            )
        )
        try await group.run()
        try await clients.shutdownGracefully()
    }
}
