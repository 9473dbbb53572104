import HummingbirdCore
import Logging
import NIOCore
import ServiceLifecycle

extension ServerChildChannel {
    /// A server that accepts waiting connections in large batches.
    ///
    /// It shares its thread with clients, and NIO takes four a turn. At a busy node the last of some hundreds that come together,
    /// as from a peer that failed, would wait for as many turns: a third of a second.
    ///
    /// Evictions happen on other threads, so accepting pauses when it is a batch ahead of them. That bounds the descriptors.
    package func listening(
        at address: BindAddress,
        limits: ConnectionLimits,
        on threads: any EventLoopGroup,
        logger: Logger,
        onOpen: @escaping @Sendable (_ listener: any Channel) -> Void
    ) -> any Service {
        let configuration = ServerConfiguration(
            address: address,
            backlog: 1_024,
            availableConnectionsDelegate: .maximum(limits.count + limits.headroom, logger: logger)
        )
        return server(
            configuration: configuration,
            onServerRunning: { listener in
                // Fails only when it is closed already.
                try? await listener.setOption(.maxMessagesPerRead, value: UInt(limits.headroom)).get()
                onOpen(listener)
            },
            eventLoopGroup: threads,
            logger: logger
        )
    }
}
