import Formats
import HTTPTypes
import HummingbirdCore
import NIOCore
import NIOPosix
import Node
import Synchronization
import Testing

struct ClientChannelTests {
    typealias Client = (
        inbound: NIOAsyncChannelInboundStream<ByteBuffer>, outbound: NIOAsyncChannelOutboundWriter<ByteBuffer>
    )

    @Test("Pipelined requests are answered in order")
    func pipelining() async throws {
        let text = try await conversation(echo) { client in
            try await client.outbound.write(
                ByteBuffer(string: Self.get("/1") + Self.post("/2", "two") + Self.get("/3", "close"))
            )
        }
        #expect(Self.bodies(text) == ["/1 0", "/2 3", "/3 0"])
    }

    @Test(
        "Long bodies and those of unknown length arrive whole, and short requests after them",
        arguments: [false, true]
    )
    func longBodies(isChunked: Bool) async throws {
        let body = String(repeating: "x", count: 200_000)
        let text = try await conversation(echo) { client in
            try await client.outbound.write(ByteBuffer(string: Self.post("/1", "short")))
            try await client.outbound.write(ByteBuffer(string: Self.post("/2", body, isChunked: isChunked)))
            try await client.outbound.write(ByteBuffer(string: Self.post("/3", "") + Self.get("/4", "close")))
        }
        #expect(Self.bodies(text) == ["/1 5", "/2 200000", "/3 0", "/4 0"])
    }

    @Test("A body at the buffering limit, and one that is a byte larger", arguments: [65_536, 65_537])
    func limit(size: Int) async throws {
        let text = try await conversation(echo) { client in
            let request = Self.post("/", String(repeating: "x", count: size))
            for part in [request.prefix(100), request.dropFirst(100)] {
                try await client.outbound.write(ByteBuffer(substring: part))
            }
            client.outbound.finish()
        }
        #expect(Self.bodies(text) == ["/ \(size)"])
    }

    @Test("Input that is not HTTP gets a 400 response, after any pending responses")
    func malformed() async throws {
        let text = try await conversation(echo) { client in
            try await client.outbound.write(ByteBuffer(string: Self.get("/1") + "no HTTP\r\n\r\n"))
        }
        #expect(Self.bodies(text) == ["/1 0", ""])
        #expect(text.contains("HTTP/1.1 400 Bad Request\r\n"))
    }

    @Test("Parts of a response arrive as they are written")
    func streaming() async throws {
        let (received, tell) = AsyncStream.makeStream(of: Void.self)
        let answer: ClientChannel.Respond = { _, _ in
            let body = ResponseBody { writer in
                try await writer.write(ByteBuffer(string: "first"))
                _ = await received.first { true }
                try await writer.write(ByteBuffer(string: "second"))
                try await writer.finish(nil)
            }
            return Response(status: .ok, body: body)
        }
        let text = try await conversation(answer, until: "first") { client in
            try await client.outbound.write(ByteBuffer(string: Self.get("/", "close")))
        } then: {
            tell.yield()
        }
        #expect(text.contains("second"))
    }

    @Test("A response waits for a slow client, and ends when the client disconnects")
    func slowAndGone() async throws {
        let (ends, ended) = AsyncStream.makeStream(of: Int.self)
        let answer: ClientChannel.Respond = { _, _ in
            let body = ResponseBody { writer in
                var written = 0
                defer { ended.yield(written) }
                while written < 1 << 30 {
                    try await writer.write(ByteBuffer(repeating: 0x78, count: 1 << 16))
                    written += 1 << 16
                }
            }
            return Response(status: .ok, body: body)
        }
        _ = try await conversation(answer, until: "x", leaves: true) { client in
            try await client.outbound.write(ByteBuffer(string: Self.get("/")))
        }
        let written = try #require(await ends.first { _ in true })
        #expect(written < 1 << 28)
    }

    @Test("A response ends when its connection closes, even with buffer space left")
    func goneWithRoom() async throws {
        let (failures, failed) = AsyncStream.makeStream(of: Bool.self)
        let answer: ClientChannel.Respond = { _, channel in
            let body = ResponseBody { writer in
                try await channel.close()
                let written: Void? = try? await writer.write(ByteBuffer(string: "x"))
                failed.yield(written == nil)
            }
            return Response(status: .ok, body: body)
        }
        _ = try await conversation(answer) { client in
            try await client.outbound.write(ByteBuffer(string: Self.get("/")))
        }
        #expect(await failures.first { _ in true } == true)
    }

    @Test("A table's reader learns that its client has left", .timeLimit(.minutes(1)), arguments: [1, 200_000])
    func departure(size: Int) async throws {
        let answer: ClientChannel.Respond = { [echo] request, channel in
            #expect(!Reading.isAbandoned)
            let response = await echo(request, channel)
            // A reader polls too.
            while !Reading.isAbandoned { try? await Task.sleep(for: .milliseconds(20)) }
            #expect(!Task.isCancelled)
            return response
        }
        let text = try await conversation(answer) { client in
            try await client.outbound.write(ByteBuffer(string: Self.post("/", String(repeating: "x", count: size))))
            client.outbound.finish()
        }
        #expect(Self.bodies(text) == ["/ \(size)"])
    }

    @Test("Headers from one request do not leak into the next")
    func headers() async throws {
        let answer: ClientChannel.Respond = { request, _ in
            let fields = request.headers.map { "\($0.name.canonicalName)=\($0.value)" }
            let text = ([request.head.authority ?? "-", request.uri.path] + fields).joined(separator: " ")
            return Response(status: .ok, body: ResponseBody(byteBuffer: ByteBuffer(string: text)))
        }
        let requests = [
            ["/1", "Host: a", "Authorization: one"], ["/2", "Host: a", "Authorization: two"], ["/3", "Host: b"],
            ["/4", "Accept: b", "HOST: c", "Accept: d"], ["http://e/5", "Host: e"], ["/6"],
            ["/7", "Accept: a", "Host: f", "Authorization: one"], ["/8", "Accept: b", "Host: f", "Authorization: two"],
            ["/9", "Accept: b", "Host: g", "Authorization: two"], ["/10", "Accept: c", "Host: g", "Cookie: two"],
        ]
        let text = try await conversation(answer) { client in
            for request in requests {
                let lines = ["GET \(request[0]) HTTP/1.1"] + request.dropFirst() + ["", ""]
                try await client.outbound.write(ByteBuffer(string: lines.joined(separator: "\r\n")))
            }
            client.outbound.finish()
        }
        let expected = [
            "a /1 authorization=one", "a /2 authorization=two", "b /3", "c /4 accept=b accept=d", "e /5", "- /6",
            "f /7 accept=a authorization=one", "f /8 accept=b authorization=two", "g /9 accept=b authorization=two",
            "g /10 accept=c cookie=two",
        ]
        #expect(Self.bodies(text) == expected)
    }

    @Test(
        "The last response arrives complete, and a header value cannot break out of its line",
        arguments: [0, 65_536, 65_537, 8 << 20]
    )
    func lastAnswer(size: Int) async throws {
        let answer: ClientChannel.Respond = { _, _ in
            let body = ResponseBody(byteBuffer: ByteBuffer(repeating: 0x78, count: size))
            return Response(status: .created, headers: [.location: "/é\r\nA: b"], body: body)
        }
        let text = try await conversation(answer) {
            try await $0.outbound.write(ByteBuffer(string: Self.get("/", "close")))
        }
        let head = "HTTP/1.1 201 Created\r\nLocation: /é  A: b\r\nContent-Length: \(size)\r\n\r\n"
        #expect(String(text.prefix(head.count)) == head)
        #expect(text.utf8.count == head.utf8.count + size)
    }

    @Test("A stopping server finishes the requests in progress, and then closes the connection")
    func stopping() async throws {
        let answer: ClientChannel.Respond = { [echo] request, channel in
            channel.pipeline.fireUserInboundEventTriggered(ChannelShouldQuiesceEvent())
            return await echo(request, channel)
        }
        let text = try await conversation(answer) { try await $0.outbound.write(ByteBuffer(string: Self.get("/1"))) }
        #expect(Self.bodies(text) == ["/1 0"])
    }

    @Test("A connection that reads nothing does not keep a server from stopping", .timeLimit(.minutes(1)))
    func stuck() async throws {
        final class Stuck: ChannelOutboundHandler, Sendable {
            typealias OutboundIn = IOData

            func flush(context: ChannelHandlerContext) {}
        }
        let answer: ClientChannel.Respond = { [echo] request, channel in
            try? await channel.pipeline.addHandler(Stuck(), position: .first)
            channel.pipeline.fireUserInboundEventTriggered(ChannelShouldQuiesceEvent())
            return await echo(request, channel)
        }
        let text = try await conversation(answer) { try await $0.outbound.write(ByteBuffer(string: Self.get("/1"))) }
        #expect(text.isEmpty)
    }

    @Test("Many waiting connections are accepted in one event loop turn", .timeLimit(.minutes(1)))
    func crowd() async throws {
        final class Turns: ChannelInboundHandler, Sendable {
            typealias InboundIn = any Channel

            let taken = Atomic(0)
            let ends = AsyncStream.makeStream(of: Int.self)

            func channelRead(context: ChannelHandlerContext, data: NIOAny) {
                taken.add(1, ordering: .relaxed)
                context.fireChannelRead(data)
            }

            func channelReadComplete(context: ChannelHandlerContext) {
                ends.continuation.yield(taken.load(ordering: .relaxed))
                context.fireChannelReadComplete()
            }
        }
        let turns = Turns()
        let first: Int? = try await serving(echo) { listener in
            try await listener.setOption(.autoRead, value: false).get()
            try await listener.pipeline.addHandler(turns, position: .first)
            let address = try #require(listener.localAddress)
            var clients: [any Channel] = []
            defer { for client in clients { client.close(promise: nil) } }
            for _ in 0..<50 {
                clients.append(try await ClientBootstrap(group: listener.eventLoop).connect(to: address).get())
            }
            try await listener.setOption(.autoRead, value: true).get()
            return await turns.ends.stream.first { _ in true }
        }
        #expect(first == 50)
    }

    // MARK: A server, and a client that writes what a test specifies

    /// Answers with the path and the size of the request's body.
    private let echo: ClientChannel.Respond = { request, _ in
        let body = try? await request.body.collect(upTo: 1 << 20)
        let text = "\(request.uri.path) \(body?.readableBytes ?? -1)"
        return Response(
            status: .ok,
            headers: [.contentLength: "\(text.utf8.count)"],
            body: ResponseBody(byteBuffer: ByteBuffer(string: text))
        )
    }

    /// Everything that the server sends until it closes the connection; `then` is called once `text` has arrived.
    private func conversation(
        _ answer: @escaping ClientChannel.Respond,
        until text: String = "",
        leaves: Bool = false,
        _ send: @escaping @Sendable (Client) async throws -> Void,
        then: @escaping @Sendable () -> Void = {}
    ) async throws -> String {
        try await serving(answer) { listener in
            let address = try #require(listener.localAddress)
            let channel = try await ClientBootstrap(group: MultiThreadedEventLoopGroup.singleton)
                .connect(to: address) { channel in
                    channel.eventLoop.makeCompletedFuture {
                        try NIOAsyncChannel<ByteBuffer, ByteBuffer>(
                            wrappingChannelSynchronously: channel,
                            configuration: .init(isOutboundHalfClosureEnabled: true)
                        )
                    }
                }
            return try await channel.executeThenClose { inbound, outbound in
                try await send((inbound, outbound))
                var received = ""
                var isAwaited = true
                for try await part in inbound {
                    received += String(buffer: part)
                    guard isAwaited, received.contains(text) else { continue }
                    isAwaited = false
                    then()
                    if leaves { break }
                }
                return received
            }
        }
    }

    private static func get(_ path: String, _ connection: String = "keep-alive") -> String {
        "GET \(path) HTTP/1.1\r\nHost: x\r\nConnection: \(connection)\r\n\r\n"
    }

    private static func post(_ path: String, _ body: String, isChunked: Bool = false) -> String {
        let size = isChunked ? "Transfer-Encoding: chunked" : "Content-Length: \(body.utf8.count)"
        let chunks = "\(String(body.utf8.count, radix: 16))\r\n\(body)\r\n0\r\n\r\n"
        return "POST \(path) HTTP/1.1\r\nHost: x\r\n\(size)\r\n\r\n\(isChunked ? chunks : body)"
    }

    private static func bodies(_ text: String) -> [String] {
        text.split(separator: "HTTP/1.1 ").map { answer in
            answer.split(separator: "\r\n\r\n", omittingEmptySubsequences: false).last.map(String.init) ?? ""
        }
    }
}
