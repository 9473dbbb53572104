import NIOCore
import NIOHTTP1
import NIOPosix
import NIOSSL

/// Accepts connections from peers.
struct PeerListener: Sendable {
    /// The number of pending connections that the kernel queues.
    private static let backlog: CInt = 128
    /// The maximum size of an HTTP header. The limit is low because a connection handshake has only ten short headers.
    private static let longestHeader = 1024
    private static let longestHeaders = 8192

    let table: SessionTable
    let log: SessionLog
    let check: HelloCheck
    let codec: PeerCodec
    let offer: (any StoreOffer)?
    let credentials: CredentialStore
    let limits: PeerLimits

    func listen(at address: PeerAddress, group: any EventLoopGroup) async throws -> any Channel {
        let bootstrap = ServerBootstrap(group: group)
            .serverChannelOption(.backlog, value: PeerListener.backlog)
            .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
            .childChannelOption(.tcpOption(.tcp_nodelay), value: 1)
            .childChannelInitializer { channel in
                channel.eventLoop.makeCompletedFuture { try setUp(channel) }
            }
        do {
            return try await bootstrap.bind(host: address.host, port: address.port).get()
        } catch {
            throw PeerTransportError(.cannotListen, "can't listen at \(address): \(error)")
        }
    }

    private func setUp(_ channel: any Channel) throws {
        guard table.connected(channel) else {
            channel.close(promise: nil)
            return
        }
        channel.closeFuture.whenComplete { _ in table.disconnected(channel) }
        if let oldest = table.evict() {
            log.failed("too many connections", address: oldest.remoteAddress)
            oldest.eventLoop.execute {
                // Close the socket directly, bypassing TLS. A TLS shutdown would keep the file descriptor open for
                // seconds while it waits for the other end of the connection.
                try? oldest.pipeline.syncOperations.context(handlerType: NIOSSLServerHandler.self).close(promise: nil)
            }
        }
        let current = credentials.current
        let pipeline = channel.pipeline.syncOperations
        try pipeline.addHandler(current.serverHandler())
        try pipeline.configureHTTPServerPipeline(
            withPipeliningAssistance: false,
            withErrorHandling: true,
            withEncoderConfiguration: .init(),
            withDecoderLimitConfiguration: PeerListener.headerLimits
        )
        let handler = SessionChannelHandler(
            table: table,
            log: log,
            check: check,
            codec: codec,
            offer: offer,
            credentials: current,
            limits: limits
        )
        try pipeline.addHandler(handler)
    }

    private static var headerLimits: NIOHTTPDecoderLimitConfiguration {
        var limits = NIOHTTPDecoderLimitConfiguration()
        limits.maxHeaderFieldSize = longestHeader
        limits.maxHeaderListSize = longestHeaders
        return limits
    }
}
