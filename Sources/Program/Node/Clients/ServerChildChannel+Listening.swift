import HummingbirdCore
import Logging
import NIOCore
import ServiceLifecycle

extension ServerChildChannel {
    /// A server that takes all waiting connections whenever it is its turn.
    ///
    /// It shares its thread with clients, and NIO takes four a turn. At a busy node the last of some hundreds that come together,
    /// as from a neighbour that failed, would wait for as many turns: a third of a second.
    package func listening(
        at address: BindAddress,
        on threads: any EventLoopGroup,
        logger: Logger,
        onOpen: @escaping @Sendable (_ listener: any Channel) -> Void
    ) -> any Service {
        let configuration = ServerConfiguration(address: address)
        return server(
            configuration: configuration,
            onServerRunning: { listener in
                // Fails only when it is closed already.
                try? await listener.setOption(.maxMessagesPerRead, value: UInt(configuration.backlog)).get()
                onOpen(listener)
            },
            eventLoopGroup: threads,
            logger: logger
        )
    }
}
