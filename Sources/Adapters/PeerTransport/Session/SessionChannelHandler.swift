import FoundationEssentials
import NIOCore
import NIOHTTP1
import NIOSSL
import NIOTLS
import Paxos
import Replication

/// A command from the transport to a connection, delivered as a channel event.
enum SessionCommand: Sendable {
    /// The node is shutting down.
    case stop
    /// A newer session from the same peer has replaced this one.
    case replaced
    /// The peer was removed from the cluster.
    case removed
}

/// Handles an inbound connection from a peer. After TLS and the connection handshake (`Hello`), the handler decodes
/// each frame and delivers the messages immediately.
///
/// ```
/// waiting --hello accepted--> streaming --end, silence or a bad frame--> ended
///    |                                                                     ^
///    +---- hello refused, TLS failed, too slow ----------------------------+
/// ```
///
/// The handler runs on its channel's event loop and calls the receiver directly, without starting a task or switching
/// threads.
final class SessionChannelHandler: ChannelInboundHandler {
    typealias InboundIn = HTTPServerRequestPart
    typealias OutboundOut = HTTPServerResponsePart

    private enum Phase {
        case waiting
        case streaming(SessionTable.Session)
        case ended
    }

    private let table: SessionTable
    private let log: SessionLog
    private let check: HelloCheck
    private let codec: PeerCodec
    private let offer: (any StoreOffer)?
    private let credentials: PeerCredentials
    private let limits: PeerLimits
    private var reader: FrameReader
    private var phase = Phase.waiting
    private var deadline: Scheduled<Void>?
    private var watch: RepeatedTask?
    private var heardAt = NIODeadline.now()

    init(
        table: SessionTable,
        log: SessionLog,
        check: HelloCheck,
        codec: PeerCodec,
        offer: (any StoreOffer)?,
        credentials: PeerCredentials,
        limits: PeerLimits
    ) {
        self.table = table
        self.log = log
        self.check = check
        self.codec = codec
        self.offer = offer
        self.credentials = credentials
        self.limits = limits
        self.reader = FrameReader(limit: limits.frameBytes)
    }

    // MARK: - Events of the channel

    func handlerAdded(context: ChannelHandlerContext) {
        let loopBound = NIOLoopBound((self, context), eventLoop: context.eventLoop)
        deadline = context.eventLoop.scheduleTask(in: limits.hello) {
            let (this, context) = loopBound.value
            this.table.countTimeout()
            this.fail("no handshake within \(this.limits.hello.seconds) s", context)
        }
    }

    func channelInactive(context: ChannelHandlerContext) {
        switch phase {
        case .waiting: fail("closed before its handshake", context)
        case .streaming(let session): end(session, "closed by the peer", isOrderly: false, context)
        case .ended: break
        }
        context.fireChannelInactive()
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        switch phase {
        case .waiting where HandshakeFailure.isHangUp(error): close(context)
        case .waiting:
            let certificate = try? context.pipeline.syncOperations.nioSSL_peerCertificate()
            let reason = HandshakeFailure.describe(
                error,
                certificate: certificate ?? nil,
                credentials: credentials,
                now: Date()
            )
            fail(reason, context)
        case .streaming(let session): end(session, "\(error)", isOrderly: false, context)
        case .ended: break
        }
    }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        guard let order = event as? SessionCommand else { return context.fireUserInboundEventTriggered(event) }
        switch (phase, order) {
        case (.streaming(let session), .stop): end(session, "shutting down", isOrderly: true, context)
        case (.streaming(let session), .replaced):
            end(session, "replaced by a newer session", isOrderly: true, context)
        case (.streaming(let session), .removed):
            end(session, "removed from the cluster", isOrderly: true, context)
        case (.waiting, _), (.ended, _): close(context)
        }
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        switch (phase, unwrapInboundIn(data)) {
        case (.waiting, .head(let head)):
            greeted(head, context)
        case (.streaming(let session), .body(var piece)):
            heardAt = .now()
            read(&piece, session, context)
        case (.streaming(let session), .end):
            let reason = reader.isBetweenFrames ? "the peer ended the stream" : "the stream ended within a frame"
            end(session, reason, isOrderly: reader.isBetweenFrames, context)
        case (.waiting, _), (.streaming, .head), (.ended, _):
            break
        }
    }

    // MARK: - Hello

    private func greeted(_ head: HTTPRequestHead, _ context: ChannelHandlerContext) {
        deadline?.cancel()
        let certificate = try? context.pipeline.syncOperations.nioSSL_peerCertificate()
        let identity = certificate.flatMap { PeerIdentity($0) }
        do throws(PeerRefusal) {
            let offer = head.method == .GET && head.uri == PeerProtocol.storePath ? offer : nil
            let lane: Lane = head.uri == PeerProtocol.bulkPath ? .bulk : .urgent
            guard offer != nil || head.method == .POST && (lane == .bulk || head.uri == PeerProtocol.path) else {
                throw .notFound
            }
            let hello = try Hello(head.headers)
            try check.check(hello, certificate: identity)
            if let offer { return try upload(offer, to: hello, context) }
            let (session, replaced) = try table.admit(hello, in: lane, on: context.channel)
            start(session, context)
            replaced?.channel.pipeline.fireUserInboundEventTriggered(SessionCommand.replaced)
        } catch {
            phase = .ended
            // Attribute the refusal to a peer only if TLS has authenticated that peer's identity.
            log.refused(error, node: identity?.node, address: context.remoteAddress)
            answer(error.status, PeerProblem(error), context)
        }
    }

    private func upload(_ offer: any StoreOffer, to hello: Hello, _ context: ChannelHandlerContext) throws(PeerRefusal)
    {
        if let reason = offer.refusal(for: hello.node, store: hello.store, program: hello.program) {
            throw .noCopy(reason)
        }
        phase = .ended
        table.verified(context.channel)
        StoreUpload(offer: offer, hello: hello, channel: context.channel, limits: limits).start { [log] reason in
            log.uploadFailed(to: hello.node, reason: reason)
        }
    }

    private func start(_ session: SessionTable.Session, _ context: ChannelHandlerContext) {
        phase = .streaming(session)
        log.accepted(session, address: context.remoteAddress)
        heardAt = .now()
        watchSilence(context)
        let headers: HTTPHeaders = [
            "content-type": PeerProtocol.problemType, "transfer-encoding": "chunked", "cache-control": "no-store",
            PeerProtocol.processHeader: table.process.header, PeerProtocol.bulkHeader: "1",
        ]
        let head = HTTPResponseHead(version: .http1_1, status: .ok, headers: headers)
        context.writeAndFlush(wrapOutboundOut(.head(head)), promise: nil)
    }

    private func answer(_ status: HTTPResponseStatus, _ problem: PeerProblem, _ context: ChannelHandlerContext) {
        let body = problem.json
        let headers: HTTPHeaders = [
            "content-type": PeerProtocol.problemType, "content-length": String(body.count), "connection": "close",
        ]
        let head = HTTPResponseHead(version: .http1_1, status: status, headers: headers)
        context.write(wrapOutboundOut(.head(head)), promise: nil)
        sayAndClose(body, context)
    }

    private func sayAndClose(_ body: [UInt8], _ context: ChannelHandlerContext) {
        let buffer = context.channel.allocator.buffer(bytes: body)
        context.write(wrapOutboundOut(.body(.byteBuffer(buffer))), promise: nil)
        let channel = context.channel
        context.writeAndFlush(wrapOutboundOut(.end(nil))).whenComplete { _ in channel.close(promise: nil) }
    }

    // MARK: - Frames

    private func read(_ piece: inout ByteBuffer, _ session: SessionTable.Session, _ context: ChannelHandlerContext) {
        do {
            while let frame = try reader.next(from: &piece) {
                let messages = try codec.decode(frame)
                table.received(messages, in: session)
            }
        } catch {
            end(session, "bad frame: \(error)", isOrderly: false, context)
        }
    }

    private func watchSilence(_ context: ChannelHandlerContext) {
        let interval = TimeAmount.nanoseconds(limits.silence.nanoseconds / 4)
        let loopBound = NIOLoopBound((self, context), eventLoop: context.eventLoop)
        watch = context.eventLoop.scheduleRepeatedTask(initialDelay: interval, delay: interval) { _ in
            let (this, context) = loopBound.value
            this.checkSilence(context)
        }
    }

    private func checkSilence(_ context: ChannelHandlerContext) {
        guard case .streaming(let session) = phase, NIODeadline.now() - heardAt > limits.silence else { return }
        end(session, "silent for \(limits.silence.seconds) s", isOrderly: false, context)
    }

    // MARK: - The end

    private func fail(_ reason: String, _ context: ChannelHandlerContext) {
        log.failed(reason, address: context.remoteAddress)
        close(context)
    }

    private func close(_ context: ChannelHandlerContext) {
        phase = .ended
        deadline?.cancel()
        context.close(promise: nil)
    }

    /// Ends a session, and sends the reason to the peer if the connection is still open.
    private func end(
        _ session: SessionTable.Session,
        _ reason: String,
        isOrderly: Bool,
        _ context: ChannelHandlerContext
    ) {
        phase = .ended
        watch?.cancel()
        table.ended(session)
        log.ended(session, reason: reason, isOrderly: isOrderly)
        if context.channel.isActive { sayAndClose(PeerProblem(ending: reason).json, context) }
    }
}
