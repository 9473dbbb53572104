import HTTPTypes
import HummingbirdCore
import NIOCore
import NIOPosix
import Node
import Testing

@Suite("Connection limits and timeouts", .timeLimit(.minutes(1)))
struct ConnectionTests {
    typealias Reason = ConnectionTable.CloseReason

    private static let get = "GET / HTTP/1.1\r\nHost: x\r\n\r\n"

    private static func last(_ path: String) -> String { "GET \(path) HTTP/1.1\r\nConnection: close\r\n\r\n" }

    private static func post(length: Int) -> String { "POST / HTTP/1.1\r\nContent-Length: \(length)\r\n\r\n" }

    /// Only the timeout that a test is about is short, so a starved machine can't trigger another.
    private static func table(count: Int = 64, shortening reason: Reason? = nil) -> ConnectionTable {
        func timeout(_ reasons: Reason?...) -> TimeAmount { reasons.contains(reason) ? .milliseconds(200) : .hours(1) }
        var limits = ConnectionLimits(count: count)
        limits.sweepInterval = .milliseconds(10)
        limits.headers = timeout(.headerTimeout)
        limits.transfer = timeout(.bodyTimeout, .readerTimeout)
        limits.idle = timeout(.idleTimeout)
        return ConnectionTable(limits: limits)
    }

    private let ok: ClientChannel.Respond = { request, _ in
        _ = try? await request.body.collect(upTo: 1 << 20)
        return Response(status: .ok)
    }

    private let endless: ClientChannel.Respond = { _, _ in
        let body = ResponseBody { writer in
            while true { try await writer.write(ByteBuffer(repeating: 0x78, count: 1 << 16)) }
        }
        return Response(status: .ok, body: body)
    }

    @Test(
        "A client that stops sending is dropped",
        arguments: [
            ("", Reason.headerTimeout, "HTTP/1.1 408"),
            ("GET / HT", .headerTimeout, "HTTP/1.1 408"),
            (post(length: 10) + "half", .bodyTimeout, "HTTP/1.1 408"),
            (post(length: 100_000) + "half", .bodyTimeout, ""),
            (get, .idleTimeout, "HTTP/1.1 200"),
            (post(length: 100_000) + String(repeating: "x", count: 100_000), .idleTimeout, "HTTP/1.1 200"),
        ].map { Silence(sent: $0, reason: $1, status: $2) }
    )
    func silence(_ silence: Silence) async throws {
        let table = Self.table(shortening: silence.reason)
        let text = try await serving(ok, connections: table) { try await Client($0, sending: silence.sent).received() }
        #expect(text.prefix(12) == silence.status)
        #expect(table.statistics.closed == [silence.reason: 1])
    }

    struct Silence: Sendable, CustomTestStringConvertible {
        let sent: String
        let reason: Reason
        let status: String

        var testDescription: String { "\(reason) after \(sent.utf8.count) bytes" }
    }

    @Test(
        "A trickle does not keep a request alive",
        arguments: [
            ("GET / HTTP/1.1\r\nA: ", Reason.headerTimeout), (get + "GET / HTTP/1.1\r\nA: ", .headerTimeout),
            (post(length: 60_000), .bodyTimeout), (post(length: 100_000), .bodyTimeout),
        ]
    )
    func trickle(start: String, reason: Reason) async throws {
        let table = Self.table(shortening: reason)
        try await serving(ok, connections: table) { listener in
            let client = try await Client(listener, sending: start)
            while (try? await client.send("x")) != nil { try await Task.sleep(for: .milliseconds(20)) }
        }
        #expect(table.statistics.closed == [reason: 1])
    }

    @Test("A body that keeps the minimum rate may take longer than the timeout")
    func steadyBody() async throws {
        var limits = Self.table().limits
        limits.transfer = .seconds(10)
        let text = try await serving(ok, connections: ConnectionTable(limits: limits)) { listener in
            let client = try await Client(listener, sending: Self.post(length: 50_000))
            // The event loop sends, because a task would fall behind while other tests occupy the threads for tasks.
            let parts = (1...25).map { (part: Int64) in
                client.channel.eventLoop.flatScheduleTask(in: .milliseconds(450 * part)) { [channel = client.channel] in
                    channel.writeAndFlush(ByteBuffer(repeating: 0x78, count: 2_000))
                }
            }
            for part in parts { try await part.futureResult.get() }
            try await client.channel.close(mode: .output)
            return try await client.received()
        }
        #expect(text.hasPrefix("HTTP/1.1 200"))
    }

    @Test("A request that a busy event loop has not read yet does not time out")
    func busyEventLoop() async throws {
        var limits = Self.table().limits
        limits.idle = .seconds(2)
        let table = ConnectionTable(limits: limits)
        let (starts, started) = AsyncStream.makeStream(of: Void.self)
        let answer: ClientChannel.Respond = { request, channel in
            guard request.uri.path == "/" else { return Response(status: .created) }
            // Queued work keeps the event loop from its sockets for longer than the idle timeout.
            @Sendable func spin(until end: NIODeadline) {
                if .now() < end { channel.eventLoop.execute { spin(until: end) } }
            }
            spin(until: .now() + .milliseconds(2_500))
            started.finish()
            return Response(status: .ok)
        }
        let text = try await serving(answer, connections: table) { listener in
            let client = try await Client(listener, sending: Self.get)
            for await _ in starts {}
            try await client.send(Self.last("/next"))
            return try await client.received()
        }
        #expect(text.contains("HTTP/1.1 201"))
    }

    @Test("No timeout applies while the node works on a response")
    func slowResponse() async throws {
        var limits = Self.table().limits
        (limits.transfer, limits.idle) = (.milliseconds(50), .milliseconds(50))
        let slow: ClientChannel.Respond = { _, _ in
            try? await Task.sleep(for: .milliseconds(300))
            return Response(status: .ok)
        }
        let text = try await serving(slow, connections: ConnectionTable(limits: limits)) {
            try await Client($0, sending: Self.last("/")).received()
        }
        #expect(text.hasPrefix("HTTP/1.1 200"))
    }

    @Test(
        "A stalled reader is dropped, and does not keep the server from stopping",
        arguments: [get, "POST / HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n"]
    )
    func stalledReader(request: String) async throws {
        let table = Self.table(shortening: .readerTimeout)
        let (starts, started) = AsyncStream.makeStream(of: Void.self)
        let answer: ClientChannel.Respond = { [endless] request, channel in
            started.finish()
            return await endless(request, channel)
        }
        let client = try await serving(answer, connections: table) { listener in
            let client = try await Client(listener, sending: request, reads: false)
            for await _ in starts {}
            return client
        }
        #expect(table.statistics.closed == [.readerTimeout: 1])
        client.channel.close(promise: nil)
    }

    @Test("Canceling a response ends a write that waits for a stalled reader")
    func canceledWrite() async throws {
        let table = Self.table()
        let (ends, ended) = AsyncStream.makeStream(of: Void.self)
        let answer: ClientChannel.Respond = { [endless] request, channel in
            let body = await endless(request, channel).body
            let canceled = ResponseBody { writer in
                withUnsafeCurrentTask { $0?.cancel() }
                defer { ended.finish() }
                try await body.write(writer)
            }
            return Response(status: .ok, body: canceled)
        }
        try await serving(answer, connections: table) { listener in
            let client = try await Client(listener, sending: Self.get, reads: false)
            for await _ in ends {}
            client.channel.close(promise: nil)
        }
    }

    @Test("A client that never closes after its last response is dropped", arguments: [0, 100_000])
    func lingering(length: Int) async throws {
        var limits = Self.table().limits
        limits.headers = .seconds(2)
        let table = ConnectionTable(limits: limits)
        let head = "POST / HTTP/1.1\r\nConnection: close\r\nContent-Length: \(length)\r\n\r\n"
        try await serving(ok, connections: table) { listener in
            let client = try await Client(listener, sending: head + String(repeating: "x", count: length), reads: false)
            while table.statistics.closed.isEmpty { try await Task.sleep(for: .milliseconds(20)) }
            client.channel.close(promise: nil)
        }
        #expect(table.statistics.closed == [.idleTimeout: 1])
    }

    @Test("A full listener evicts the connection that has waited longest, and tells it why")
    func eviction() async throws {
        let table = Self.table(count: 4)
        try await serving(ok, connections: table) { listener in
            var idle: [Client] = []
            for count in 1...4 {
                idle.append(try await Client(listener, sending: ""))
                while table.statistics.open < count { await Task.yield() }
            }
            #expect(try await Client(listener, sending: Self.last("/")).received().hasPrefix("HTTP/1.1 200"))
            let refusal = try await idle[0].received()
            #expect(refusal.hasPrefix("HTTP/1.1 503") && refusal.contains("Retry-After: 1\r\n"))
            #expect(refusal.contains(#""code":"overloaded""#))
            #expect(table.statistics.closed == [.evicted: 1])
            for client in idle.dropFirst() { client.channel.close(promise: nil) }
        }
    }

    @Test("With too many requests in progress, more are refused, health checks are answered and none is evicted")
    func busy() async throws {
        let table = Self.table(count: 8)
        let (gate, opener) = AsyncStream.makeStream(of: Void.self)
        let opening = Task { for await _ in gate {} }
        let (starts, started) = AsyncStream.makeStream(of: Void.self)
        let answer: ClientChannel.Respond = { request, _ in
            if request.uri.path == "/held" {
                started.yield()
                await opening.value
            }
            return Response(status: .ok)
        }
        try await serving(answer, connections: table) { listener in
            var held: [Client] = []
            for _ in 0..<7 { held.append(try await Client(listener, sending: Self.last("/held"))) }
            for await _ in starts.prefix(7) {}
            for (path, status) in [("/", 503), ("/healthz", 200), ("/readyz?for=reads", 200)] {
                #expect(try await Client(listener, sending: Self.last(path)).received().hasPrefix("HTTP/1.1 \(status)"))
            }
            opener.finish()
            for client in held { #expect(try await client.received().hasPrefix("HTTP/1.1 200")) }
        }
        #expect(table.statistics.refused == 1)
    }

    @Test("The shares of the descriptor limit leave some over", arguments: [236, 256, 1_024, 4_096, 16_000])
    func budget(limit: Int) throws {
        let budget = try DescriptorBudget(limit: limit, cores: 2)
        let clients = budget.clients + budget.clients / 4
        let others = budget.unverifiedPeers + budget.enumClients + budget.whoisClients + budget.webhooks
        #expect(try #require(budget.storeFiles) + clients + others < limit - 108)
    }

    @Test("A limit that is too low is an error, and a high one still bounds connections")
    func budgetExtremes() throws {
        #expect(throws: ConfigurationError.self) { try DescriptorBudget(limit: 235, cores: 2) }
        let large = try DescriptorBudget(limit: 524_288, cores: 2)
        #expect(large.clients == 4_096 && large.storeFiles == nil)
    }

    /// A connection that sends what a test says, and collects what it receives.
    private struct Client {
        let channel: any Channel
        private let text: EventLoopFuture<String>

        init(_ listener: any Channel, sending start: String, reads: Bool = true) async throws {
            let eventLoop = MultiThreadedEventLoopGroup.singleton.next()
            let address = try #require(listener.localAddress)
            let text = eventLoop.makePromise(of: String.self)
            self.text = text.futureResult
            channel = try await ClientBootstrap(group: eventLoop)
                .channelOption(.autoRead, value: reads)
                .channelOption(.allowRemoteHalfClosure, value: !reads)
                .channelInitializer { channel in
                    eventLoop.makeCompletedFuture { try channel.pipeline.syncOperations.addHandler(Collector(text)) }
                }
                .connect(to: address).get()
            // The server may have closed the connection already, which the test then sees.
            try? await send(start)
        }

        func send(_ text: String) async throws { try await channel.writeAndFlush(ByteBuffer(string: text)) }

        /// Waits until the server closes the connection.
        func received() async throws -> String { try await text.get() }
    }

    private final class Collector: ChannelInboundHandler {
        typealias InboundIn = ByteBuffer

        private let promise: EventLoopPromise<String>
        private var text = ""

        init(_ promise: EventLoopPromise<String>) {
            self.promise = promise
        }

        func channelRead(context: ChannelHandlerContext, data: NIOAny) { text += String(buffer: unwrapInboundIn(data)) }

        func handlerRemoved(context: ChannelHandlerContext) { promise.succeed(text) }
    }
}
