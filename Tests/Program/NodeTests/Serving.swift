import HummingbirdCore
import Logging
import NIOCore
import NIOPosix
import Node
import ServiceLifecycle
import Testing

/// Runs a client listener on loopback while `body` runs, and then shuts it down gracefully.
func serving<Result>(
    _ answer: @escaping ClientChannel.Respond,
    connections: ConnectionTable = ConnectionTable(),
    _ body: (_ listener: any Channel) async throws -> Result
) async throws -> Result {
    // Its own threads, so that a test that keeps them busy delays no other.
    let threads = MultiThreadedEventLoopGroup(numberOfThreads: 2)
    let (listeners, opened) = AsyncStream.makeStream(of: (any Channel).self)
    let logger = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }
    let server = ClientChannel(connections: connections, answer: answer).listening(
        at: .hostname("127.0.0.1", port: 0),
        limits: connections.limits,
        on: threads,
        logger: logger
    ) { opened.yield($0) }
    let services = ServiceGroup(configuration: .init(services: [.init(service: server)], logger: logger))
    async let running: Void = services.run()
    let listener = try #require(await listeners.first { _ in true })
    let result = try await body(listener)
    await services.triggerGracefulShutdown()
    try await running
    try await threads.shutdownGracefully()
    return result
}
