import Logging
import NIOCore
import NIOPosix
public import Paxos
public import Replication
public import ServiceLifecycle
import Synchronization

/// Carries batches of messages between the nodes of a cluster, over HTTPS with mutual TLS.
///
/// Each node keeps a long-lived HTTP request per lane open to every other node and streams its messages through it. A peer
/// sends its replies through its own requests, not in the HTTP response. Messages may be lost when a connection breaks
/// or an outbox is full, but those sent on one connection arrive in order.
public final class PeerTransport: Service {
    private enum Phase {
        case made
        case listening(any Channel)
        case stopped
    }

    /// The links to the current membership's peers.
    private struct Links {
        var links: [NodeID: PeerLink] = [:]
        /// Whether new links are started immediately.
        var isRunning = false
    }

    private let configuration: PeerTransportConfiguration
    private let receiver: any PeerReceiver
    private let group: any EventLoopGroup
    private let logger: Logger
    private let credentials: CredentialStore
    private let table: SessionTable
    private let listener: PeerListener
    private let directory: PeerDirectory
    private let links: Mutex<Links>
    private let codec: PeerCodec
    private let phase = Mutex(Phase.made)

    /// Creates a transport and reads its certificates, without opening any connection.
    ///
    /// `isKnownStore` returns whether the configuration allows a store to represent a node. The closure is called on an
    /// event loop for each connection handshake. Whatever `isKnownStore` returns, the transport accepts only the first
    /// store ID that it has seen for each node since startup. `whyTooOld` is called likewise, and returns the reason
    /// to refuse a node's program, if there is one. All network I/O runs on `group`, which the transport does not shut
    /// down.
    package init(
        configuration: PeerTransportConfiguration,
        codec: PeerCodec,
        receiver: any PeerReceiver,
        isKnownStore: @escaping @Sendable (NodeID, StoreID) -> Bool = { _, _ in true },
        whyTooOld: @escaping @Sendable (NodeID, PeerProgram?) -> String? = { _, _ in nil },
        offer: (any StoreOffer)? = nil,
        group: any EventLoopGroup = MultiThreadedEventLoopGroup.singleton,
        logger: Logger
    ) throws {
        let limits = configuration.limits
        let credentials = try CredentialStore(configuration)
        let directory = PeerDirectory(epoch: configuration.epoch, peers: configuration.peers)
        let table = SessionTable(
            process: PeerProcess(run: .random(in: 0...UInt64.max), port: UInt16(configuration.listenAddress.port)),
            gauges: directory,
            receiver: receiver,
            connectionLimit: limits.inboundConnections,
            isKnownStore: isKnownStore
        )
        self.configuration = configuration
        self.receiver = receiver
        self.group = group
        self.logger = logger
        self.credentials = credentials
        self.table = table
        self.listener = PeerListener(
            table: table,
            log: SessionLog(logger: logger, gauges: directory, limits: limits),
            check: HelloCheck(
                clusterID: configuration.clusterID,
                node: configuration.node,
                epoch: { directory.epoch },
                isPeer: { directory[$0] != nil },
                membershipWithout: { directory.membership(without: $0) },
                whyTooOld: whyTooOld
            ),
            codec: codec,
            offer: offer,
            credentials: credentials,
            limits: limits
        )
        self.codec = codec
        self.directory = directory
        self.links = Mutex(Links())
        for (node, gauges) in directory.all {
            let link = makeLink(to: node, gauges)
            links.withLock { $0.links[node] = link }
        }
    }

    /// How many connections to the peer port were closed before they completed the handshake.
    public var droppedConnections: (timedOut: Int, evicted: Int) { table.dropped }

    private func makeLink(to node: NodeID, _ gauges: PeerGauges) -> PeerLink {
        var hello = configuration.hello(to: node)
        hello.process = table.process
        var logger: Logger = logger
        logger[metadataKey: "peer.id"] = "\(node)"
        let settings: LinkSettings = LinkSettings(
            hello: hello,
            epoch: { [directory] in directory.epoch },
            gauges: gauges,
            codec: codec,
            credentials: credentials,
            receiver: receiver,
            limits: configuration.limits,
            eventLoop: group.next(),
            logger: logger
        )
        return PeerLink(settings)
    }

    /// Applies the latest membership: connects to new peers, and closes both connections with removed ones.
    ///
    /// A removed node that is still among `peers` stays connected, but only to be drained of its data.
    public func update(_ membership: Membership, peers: [NodeID: PeerAddress]) {
        precondition(peers[configuration.node] == nil, "a node is not its own peer")
        credentials.trust(MemberKeys(membership))
        directory.update(membership, peers: peers)
        let gauges = directory.all
        let (started, stopped) = links.withLock { links in
            let stopped = links.links.filter { peers[$0.key] == nil }
            for node in stopped.keys { links.links[node] = nil }
            var started: [PeerLink] = []
            for (node, gauges) in gauges where links.links[node] == nil {
                let link = makeLink(to: node, gauges)
                links.links[node] = link
                if links.isRunning { started.append(link) }
            }
            return (started, Array(stopped.values))
        }
        for link in started { link.start() }
        for link in stopped {
            _ = link.stop()
            logger.notice("a removed node is refused from now on", metadata: ["peer.id": "\(link.peer)"])
        }
        for session in table.sessions where peers[session.node] == nil && membership.hasRemoved(session.node) {
            session.channel.pipeline.fireUserInboundEventTriggered(SessionCommand.removed)
        }
    }

    // MARK: - Messages

    /// Queues messages for a peer and returns immediately. This method can be called from any thread. Messages may be
    /// dropped, and those in one lane may pass those in the other.
    package func send(_ messages: [PeerMessage], to node: NodeID, in lane: Lane = .urgent) {
        let messages = directory.membership(without: node) == nil ? messages : messages.filter(\.isDrainingRequest)
        guard !messages.isEmpty else { return }
        guard let link = links.withLock({ $0.links[node] }) else {
            // The peer is not in the current membership. The protocol treats messages to such a peer as lost.
            return receiver.messagesDropped(messages.count, to: node)
        }
        link.send(messages, in: lane)
    }

    // MARK: - Operation

    /// The status of every peer, sorted by node number.
    public var status: [PeerStatus] {
        links.withLock { Array($0.links.values) }.map(\.status).sorted { $0.node < $1.node }
    }

    /// The certificate that new connections use.
    public var certificate: CertificateSummary { credentials.current.summary }

    /// The trusted CAs.
    public var authorities: [CertificateSummary] { credentials.current.authorities.map { CertificateSummary($0) } }

    /// The public key of the CA that issued this node's certificate.
    package var issuerKey: [UInt8]? { credentials.current.issuerKey }

    /// Whether the CA that issued this node's certificate signed a statement.
    public func isSignedByIssuer(_ statement: [UInt8], signature: [UInt8]) -> Bool {
        credentials.current.isSignedByIssuer(statement, signature: signature)
    }

    /// Reloads the certificates for new connections. Open connections are not affected. Blocks on disk I/O.
    ///
    /// If the certificate files are invalid, this method throws and keeps the current certificates.
    public func reload() throws {
        try credentials.reload()
        logger.info("certificates reloaded", metadata: ["certificate.end": "\(certificate.notAfter)"])
    }

    /// Changes a peer's address, starting with the next connection.
    public func move(_ node: NodeID, to address: PeerAddress) {
        directory[node]?.moved(to: address)
    }

    // MARK: - Life

    /// Starts listening without connecting to any peer yet. Calling this method before `run` is optional, because `run`
    /// also starts the listener.
    ///
    /// - Returns: The port that the transport is listening on. If the configured port is 0, the result is the port that
    ///   the system chose.
    @discardableResult
    public func bind() async throws -> Int {
        if case .listening(let channel) = phase.withLock({ $0 }) { return channel.localAddress?.port ?? 0 }
        let channel = try await listener.listen(at: configuration.listenAddress, group: group)
        phase.withLock { $0 = .listening(channel) }
        logger.info("peer port open", metadata: ["address": "\(configuration.listenAddress)"])
        return channel.localAddress?.port ?? 0
    }

    /// Runs until shutdown or task cancellation. Call this method only once.
    public func run() async throws {
        try await bind()
        let links = links.withLock { links in
            links.isRunning = true
            return Array(links.links.values)
        }
        for link in links { link.start() }
        do {
            try await gracefulShutdown()
        } catch is CancellationError {
            // Treat cancellation like a graceful shutdown, which takes no longer than `PeerLimits.shutdown`.
        }
        await stop()
    }

    /// Stops accepting connections and closes the open ones.
    private func stop() async {
        let before = phase.withLock { phase in
            defer { phase = .stopped }
            return phase
        }
        let eventLoop = group.next()
        let links = links.withLock { links in
            links.isRunning = false
            return Array(links.links.values)
        }
        var closed = links.map { $0.stop() }
        if case .listening(let channel) = before {
            closed.append(channel.closeFuture)
            channel.close(promise: nil)
        }
        for channel in table.stop() {
            closed.append(channel.closeFuture)
            channel.pipeline.fireUserInboundEventTriggered(SessionCommand.stop)
        }
        let all = eventLoop.makePromise(of: Void.self)
        EventLoopFuture.andAllComplete(closed, on: eventLoop).whenComplete { _ in all.succeed() }
        let limit = eventLoop.scheduleTask(in: configuration.limits.shutdown) { all.succeed() }
        try? await all.futureResult.get()
        limit.cancel()
        logger.info("peer port closed")
    }
}
