import Logging
import NIOCore
import NIOHTTP1
import NIOPosix
import NIOSSL
import Replication

/// Keeps one lane's connection to a peer open and writes the messages in its outbox. The driver is confined to one event loop.
///
/// ```
/// idle -> connecting -> up -> waiting -> connecting ...      any state -> stopped (final)
///             |___________________^
/// ```
final class LinkDriver {
    enum Event {
        case opened(PeerProcess?, offersBulk: Bool)
        case closed(LinkEnd, wasLasting: Bool)
        /// An attempt ended before the connection was open.
        case failed(LinkEnd)
        /// The outbox has drops to report.
        case dropped
    }

    /// The number of batches that the driver writes in a row before it lets the event loop do other work.
    private static let batchesPerTurn = 4

    private enum Phase {
        case idle
        case connecting
        case up(LinkChannelHandler, since: NIODeadline)
        case waiting(Scheduled<Void>)
        case stopped
    }

    private let lane: Lane
    private let settings: LinkSettings
    private let outbox: Outbox
    private let writer: FrameWriter
    private let onEvent: (Event) -> Void

    private var phase = Phase.idle
    private var channel: (any Channel)?
    private var backOff: BackOff
    private var random = SystemRandomNumberGenerator()
    private var isWriting = false
    private var isPumping = false
    /// The array that held the previous batch of messages, kept so that its memory can be reused.
    private var batch: [PeerMessage] = []

    private var limits: PeerLimits { settings.limits }
    private var eventLoop: any EventLoop { settings.eventLoop }

    var isUp: Bool { if case .up = phase { true } else { false } }

    init(_ lane: Lane, _ settings: LinkSettings, outbox: Outbox, onEvent: @escaping (Event) -> Void) {
        let limits: PeerLimits = settings.limits
        self.lane = lane
        self.settings = settings
        self.outbox = outbox
        self.writer = FrameWriter(
            codec: settings.codec,
            frameMessages: limits.frameMessages,
            frameBytes: limits.frameBytes
        )
        self.onEvent = onEvent
        self.backOff = BackOff(shortest: limits.shortestBackOff, longest: limits.longestBackOff)
    }

    // MARK: - Connecting

    func connect() {
        switch phase {
        case .idle, .waiting: break
        case .connecting, .up, .stopped: return
        }
        phase = .connecting
        let address = settings.gauges.address
        let current = settings.credentials.current
        let this = NIOLoopBound(self, eventLoop: eventLoop)
        let bootstrap = ClientBootstrap(group: eventLoop)
            .connectTimeout(limits.hello)
            .channelOption(.tcpOption(.tcp_nodelay), value: 1)
            .channelOption(.tcpUserTimeout, value: .init(clamping: limits.write.nanoseconds / 1_000_000))
            .channelInitializer { channel in
                channel.eventLoop.makeCompletedFuture { try this.value.setUp(channel, address, current) }
            }
        bootstrap.connect(host: address.host, port: address.port).whenFailure { error in
            this.value.ended(.failed("connect to \(address): \(error)"))
        }
    }

    private func setUp(_ channel: any Channel, _ address: PeerAddress, _ credentials: PeerCredentials) throws {
        self.channel = channel
        let pipeline = channel.pipeline.syncOperations
        try pipeline.addHandler(credentials.clientHandler())
        try pipeline.addHTTPClientHandlers()
        var hello = settings.hello
        hello.epoch = settings.epoch()
        let handler = LinkChannelHandler(
            driver: self,
            lane: lane,
            hello: hello,
            authority: address.description,
            credentials: credentials,
            limits: limits
        )
        try pipeline.addHandler(handler)
    }

    // MARK: - Events of the connection

    func opened(_ handler: LinkChannelHandler, to process: PeerProcess?, offersBulk: Bool) {
        guard case .connecting = phase else { return handler.stop() }
        let now = NIODeadline.now()
        phase = .up(handler, since: now)
        onEvent(.opened(process, offersBulk: offersBulk))
        if outbox.dropStale(olderThan: limits.staleOutbox, now: now) { onEvent(.dropped) }
        pump()
    }

    /// Called once for each connection attempt, even if the attempt failed.
    func ended(_ end: LinkEnd) {
        isWriting = false
        channel = nil
        let event: Event
        switch phase {
        case .up(_, let since):
            // Reset the backoff only if the connection lasted a while. Otherwise, a peer that accepts and immediately
            // disconnects would cause a flood of connections and log messages.
            let wasLasting: Bool = NIODeadline.now() - since >= limits.longestBackOff
            if wasLasting { backOff.reset() }
            event = .closed(end, wasLasting: wasLasting)
        case .connecting:
            event = .failed(end)
        case .idle, .waiting, .stopped:
            return
        }
        var delay = backOff.next(using: &random)
        if case .removed = end { delay = limits.removedBackOff }
        let this = NIOLoopBound(self, eventLoop: eventLoop)
        phase = .waiting(eventLoop.scheduleTask(in: delay) { this.value.connect() })
        // This comes last, because the supervisor may stop the driver.
        onEvent(event)
    }

    // MARK: - Writing

    /// Writes everything in the outbox. If a write is in progress, this method is called again when that write
    /// completes.
    func pump() {
        guard case .up(let handler, _) = phase, !isPumping else { return }
        isPumping = true
        defer { isPumping = false }
        var turns = 0
        while !isWriting, case .up = phase {
            guard turns < LinkDriver.batchesPerTurn else { return pumpLater() }
            turns += 1
            outbox.take(into: &batch)
            if batch.isEmpty { return }
            writeBatch(handler)
        }
    }

    private func pumpLater() {
        let this = NIOLoopBound(self, eventLoop: eventLoop)
        eventLoop.execute { this.value.pump() }
    }

    private func writeBatch(_ handler: LinkChannelHandler) {
        let (frames, tooLong) = writer.frames(of: batch, allocator: handler.allocator)
        batch = []
        if tooLong > 0 {
            settings.logger.error("message too long for a frame", metadata: ["count": "\(tooLong)"])
            if outbox.countDrops(tooLong) { onEvent(.dropped) }
        }
        guard !frames.isEmpty else { return }
        for frame in frames { settings.gauges.sent(messages: frame.messages) }
        isWriting = true
        handler.write(frames) {
            self.isWriting = false
            self.pump()
        }
    }

    // MARK: - Stopping

    /// Ends an open connection, and connects again after the backoff.
    func close(_ end: LinkEnd) {
        if case .up(let handler, _) = phase { handler.end(end) }
    }

    func stop() -> EventLoopFuture<Void> {
        let before = phase
        phase = .stopped
        let closed = channel?.closeFuture ?? eventLoop.makeSucceededVoidFuture()
        switch before {
        case .up(let handler, _): handler.stop()
        case .connecting: channel?.close(promise: nil)
        case .waiting(let task): task.cancel()
        case .idle, .stopped: break
        }
        channel = nil
        return closed
    }
}

extension ChannelOption where Self == ChannelOptions.Types.SocketOption {
    /// How long the kernel waits for the peer's acknowledgment, in milliseconds (Linux `TCP_USER_TIMEOUT`).
    ///
    /// Without this timeout, writes to an unreachable host appear to succeed for 15 minutes because the kernel buffers
    /// them.
    fileprivate static var tcpUserTimeout: ChannelOptions.Types.SocketOption {
        ChannelOptions.Types.SocketOption(level: .tcp, name: NIOBSDSocket.Option(rawValue: 18))
    }
}
