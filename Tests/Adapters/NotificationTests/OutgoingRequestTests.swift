import AsyncHTTPClient
import Foundation
import GuardedHTTP
import HTTPTestSupport
import NIOCore
import NIOPosix
import Networks
import Numbering
import Synchronization
import Testing

@Suite("Outgoing requests")
struct OutgoingRequestTests {
    /// Requests a URL whose host has these addresses. Only 127.0.0.0/30 is allowed.
    private static func send(
        to url: String,
        at addresses: [String],
        proxy: ForwardProxy? = nil
    ) async throws -> Result<Int, GuardedClient.Failure> {
        let address = try #require(WebAddress(url.replacing("127.0.0.1", with: "hooks.example")))
        let client = GuardedClient(
            addresses: AddressGuard(allowing: .init(known: ["127.0.0.0/30"])),
            setting: "networks",
            lookUp: HostLookUp { _ in addresses },
            proxy: proxy
        )
        return await client.send(HTTPClientRequest(url: address.text), to: address, readingAtMost: 100).map(\.status)
    }

    @Test("A host's addresses are tried in turn, and the request is sent once")
    func everyAddress() async throws {
        let server = LocalServer { _, _ in .init(204, "") }
        try await server.run { url in
            let result = try await Self.send(to: url, at: ["127.0.0.9", "127.0.0.2", "127.0.0.1", "127.0.0.1"])
            #expect(result == .success(204))
        }
        #expect(server.asked.count == 1)
    }

    @Test("Requests to one checked address share a connection, and another address gets its own")
    func keptConnection() async throws {
        let connections = Mutex(0)
        let ip = Mutex("127.0.0.1")
        let responder = Proxy()
        let server = try await ServerBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            .childChannelInitializer { channel in
                connections.withLock { $0 += 1 }
                return channel.pipeline.addHandler(responder)
            }.bind(host: "127.0.0.1", port: 0).get()
        defer { server.close(promise: nil) }
        let address = try #require(WebAddress("http://hooks.example:\(server.localAddress?.port ?? 0)/"))
        let client = GuardedClient(
            addresses: AddressGuard(allowing: .init(known: ["127.0.0.0/30"])),
            setting: "networks",
            lookUp: HostLookUp { _ in [ip.withLock { $0 }] }
        )
        func status() async -> Int? {
            try? await client.send(HTTPClientRequest(url: address.text), to: address, readingAtMost: 100).get().status
        }
        for _ in 0..<20 { #expect(await status() == 202) }
        // A request can begin just before the last one's connection is free.
        #expect(connections.withLock { $0 } < 10)
        ip.withLock { $0 = "127.0.0.2" }
        #expect(await status() == nil)
    }

    /// A proxy that records the CONNECT request, and then answers the tunneled request itself.
    private final class Proxy: ChannelInboundHandler, Sendable {
        typealias InboundIn = ByteBuffer
        let tunnels = Mutex<[String]>([])
        private let tunnelAnswer: String

        init(refuses: Bool = false) {
            tunnelAnswer = refuses ? "HTTP/1.1 403 Forbidden\r\nContent-Length: 0\r\n\r\n" : "HTTP/1.1 200 OK\r\n\r\n"
        }

        func listen() async throws -> any Channel {
            try await ServerBootstrap(group: MultiThreadedEventLoopGroup.singleton)
                .childChannelInitializer { $0.pipeline.addHandler(self) }.bind(host: "127.0.0.1", port: 0).get()
        }

        func channelRead(context: ChannelHandlerContext, data: NIOAny) {
            let text = String(buffer: unwrapInboundIn(data))
            let isTunnel = text.hasPrefix("CONNECT")
            if isTunnel { tunnels.withLock { $0.append(text) } }
            let answer = isTunnel ? tunnelAnswer : "HTTP/1.1 202 Accepted\r\nContent-Length: 0\r\n\r\n"
            context.channel.writeAndFlush(ByteBuffer(string: answer), promise: nil)
        }
    }

    @Test("A forward proxy is given the checked address, and never a refused one")
    func forwardProxy() async throws {
        let handler = Proxy()
        let listener = try await handler.listen()
        defer { listener.close(promise: nil) }
        let port = try #require(listener.localAddress?.port)
        let proxy = ForwardProxy(
            host: "127.0.0.1",
            port: port,
            credentials: ("node", "secret"),
            exempt: .init(known: ["127.0.0.1"])
        )
        try await LocalServer { _, _ in .init(204, "") }.run { url in
            let results = [
                try await Self.send(to: url, at: ["127.0.0.2"], proxy: proxy),
                try await Self.send(to: url, at: ["127.0.0.1"], proxy: proxy),
                try await Self.send(to: url, at: ["127.0.0.9"], proxy: proxy),
            ]
            #expect(results.map { try? $0.get() } == [202, 204, nil])
        }
        let tunnels = handler.tunnels.withLock { $0 }
        try #require(tunnels.count == 1)
        #expect(tunnels[0].hasPrefix("CONNECT 127.0.0.2:"))
        #expect(tunnels[0].contains("Basic " + Data("node:secret".utf8).base64EncodedString()))
    }

    @Test("An allowed private address that the proxy refuses is reached directly, unless exceptions are listed")
    func refusedTunnel() async throws {
        let listener = try await Proxy(refuses: true).listen()
        defer { listener.close(promise: nil) }
        let port = try #require(listener.localAddress?.port)
        let server = LocalServer { _, _ in .init(204, "") }
        try await server.run { url in
            let plain = ForwardProxy(host: "127.0.0.1", port: port)
            let direct = try await Self.send(to: url, at: ["127.0.0.1"], proxy: plain)
            #expect(direct == .success(204))
            let strict = ForwardProxy(host: "127.0.0.1", port: port, exempt: AddressNetworks.none)
            let refused = try await Self.send(to: url, at: ["127.0.0.1"], proxy: strict)
            let failure = try #require(throws: GuardedClient.Failure.self) { try refused.get() }
            let target = try #require(WebAddress(url)).port
            #expect(failure.reason.contains("CONNECT to port \(target)"))
        }
        #expect(server.asked.count == 1)
    }

    @Test("The proxy is tried first, and a public address is never tried without it")
    func ways() {
        let proxy = ForwardProxy(host: "127.0.0.1", port: 3_128)
        #expect(proxy.ways(to: "127.0.0.1", .isAllowed) == [.tunnel, .direct])
        #expect(proxy.ways(to: "127.0.0.1", .isPublic) == [.tunnel])
    }
}
