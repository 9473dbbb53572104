import Logging
import NIOCore
import NIOPosix
import Node
import Numbering
import Registry
import RegistryAPI
import RegistryHTTP
import RegistryTestSupport
import Server
import Testing

struct WhoisServerTests {
    @Test("A query line is answered and the connection is closed, even if the client sends more lines")
    func questions() async throws {
        let (task, port) = try await start(ConnectionTable())
        for question in ["+12122200199\r\n", "+12122200199\nsecond\n"] {
            #expect(try await ask(question, port) == "% +12122200199 is not assigned.\r\n")
        }
        #expect(try await ask(String(repeating: "x", count: 5_000), port).hasPrefix("% "))
        task.cancel()
        try await task.value
    }

    @Test("Silent connections are evicted, so a question is still answered", .timeLimit(.minutes(1)))
    func crowd() async throws {
        let connections = ConnectionTable(limits: ConnectionLimits(count: 2))
        let (task, port) = try await start(connections)
        var silent: [any Channel] = []
        defer { for channel in silent { channel.close(promise: nil) } }
        for _ in 0..<5 {
            let bootstrap = ClientBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            silent.append(try await bootstrap.connect(host: "127.0.0.1", port: port).get())
        }
        #expect(try await ask("+12122200199\r\n", port) == "% +12122200199 is not assigned.\r\n")
        for channel in silent.prefix(4) { try await channel.closeFuture.get() }
        #expect(connections.statistics.closed == [.evicted: 4])
        task.cancel()
        try await task.value
    }

    private func start(_ connections: ConnectionTable) async throws -> (Task<Void, any Error>, port: Int) {
        let fixture = try await RegistryFixture()
        let configuration = APIConfiguration()
        let (ports, continuation) = AsyncStream.makeStream(of: Int.self)
        let server = WhoisServer(
            host: "127.0.0.1",
            port: 0,
            answer: WhoisAnswer(directory: fixture.registry.directory, configuration: configuration),
            connections: connections,
            logger: Logger(label: "test") { _ in SwiftLogNoOpLogHandler() },
            onOpen: { continuation.yield($0) }
        )
        let task = Task { try await server.run() }
        return (task, try #require(await ports.first { _ in true }))
    }

    private func ask(_ question: String, _ port: Int) async throws -> String {
        let channel = try await ClientBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .connect(host: "127.0.0.1", port: port) { channel in
                channel.eventLoop.makeCompletedFuture {
                    try NIOAsyncChannel<ByteBuffer, ByteBuffer>(wrappingChannelSynchronously: channel)
                }
            }
        return try await channel.executeThenClose { inbound, outbound in
            try await outbound.write(ByteBuffer(string: question))
            var text = ""
            for try await part in inbound { text += String(buffer: part) }
            return text
        }
    }
}
