import HTTPTypes
import HummingbirdCore
import Logging
import NIOCore
import NIOHTTP1
import NIOHTTPTypes
import NIOHTTPTypesHTTP1

/// Collects the parts of short requests, and passes complete requests to the connection's task one at a time.
///
/// Like that task, the collector runs on the connection's event loop.
final class RequestCollector: ChannelDuplexHandler {
    typealias InboundIn = HTTPServerRequestPart
    typealias InboundOut = HTTPServerRequestPart
    typealias OutboundIn = HTTPServerResponsePart

    enum Arrival {
        case request(Request)
        /// The request's body is long or of unknown length, so the task must call `startStreaming` next.
        case long
        case malformed
        /// The client has finished sending, or the server is stopping and has answered every request that had started.
        case end
    }

    /// The maximum size of a body that is collected in memory.
    private static let longest = 1 << 16
    /// How long a stopping server waits for the last response to be sent. Without this timeout, it would wait forever
    /// on a client that never completes its TLS handshake.
    private static let timeout = TimeAmount.seconds(1)

    let departure: ClientDeparture = ClientDeparture()
    private let watch: ConnectionWatch
    private var context: ChannelHandlerContext?
    /// The context for writing complete responses. They bypass the HTTP encoder because they are already encoded.
    private var encoder: ChannelHandlerContext?
    private var heads = RequestHeads()
    /// The parts that have arrived but have not been consumed yet.
    private var parts = CircularBuffer<HTTPServerRequestPart>()
    private var head: HTTPRequest?
    private var body = ByteBuffer()
    private var waiting: CheckedContinuation<Arrival, Never>?
    /// The final event to report to the connection's task. It is set once no more input will arrive.
    private var ending: Arrival?
    private var isHandedOver = false
    private var owesRead = false
    private var isStopping = false
    private var isFinished = false
    /// Whether the socket has accepted the last response.
    private var isSent = false

    init(encoder: ChannelHandlerContext, watch: ConnectionWatch) {
        self.encoder = encoder
        self.watch = watch
        watch.explainClose = { [weak self] reason in
            // After the connection is handed over to Hummingbird, a route handler may start before the request body has
            // arrived. Telling the client that its request was refused could then be false.
            guard let self, !isHandedOver, let bytes = ConnectionRefusal.bytes(for: reason) else { return }
            self.encoder?.writeAndFlush(NIOAny(bytes), promise: nil)
        }
    }

    /// Waits for the next request.
    static func next(_ collector: NIOLoopBound<RequestCollector>) async -> Arrival {
        if let arrival = collector.value.take() { return arrival }
        return await withCheckedContinuation { collector.value.waiting = $0 }
    }

    /// Sends an encoded response. The flush is deferred until the event loop has produced its other pending responses.
    /// Building all responses first and then making all system calls keeps the code for each step in the CPU cache.
    func send(_ answer: ByteBuffer) {
        encoder?.write(NIOAny(answer), promise: nil)
        watch.sentResponse()
        encoder?.eventLoop.assumeIsolated().execute { self.encoder?.flush() }
    }

    /// Marks the last response as written. Further input is dropped, and a stopping server does not wait for the client
    /// to disconnect.
    func finish() {
        isFinished = true
        watch.finish()
        parts.removeAll()
        readOn()
        // Close only after all earlier writes, because closing would drop data that the socket has not accepted yet.
        encoder?.writeAndFlush(NIOAny(ByteBuffer())).assumeIsolated().whenComplete { _ in
            self.isSent = true
            self.context?.close(mode: self.isStopping ? .all : .output, promise: nil)
        }
        if isStopping, !isSent { closeSoon() }
    }

    private func closeSoon() {
        context?.eventLoop.assumeIsolated().scheduleTask(in: isSent ? .zero : Self.timeout) {
            self.context?.close(promise: nil)
        }
    }

    /// Hands this request and all later ones on the connection over to Hummingbird.
    func startStreaming(
        _ channel: any Channel,
        _ logger: Logger
    ) throws -> NIOAsyncChannel<HTTPRequestPart, HTTPResponsePart> {
        try channel.pipeline.syncOperations.addHandlers([
            HTTP1ToHTTPServerCodec(secure: false), HTTPConnectionStateHandler(logger: logger),
        ])
        let stream = try NIOAsyncChannel<HTTPRequestPart, HTTPResponsePart>(
            wrappingChannelSynchronously: channel,
            configuration: .init(isOutboundHalfClosureEnabled: true)
        )
        isHandedOver = true
        guard let context else { return stream }
        while let part = parts.popFirst() { context.fireChannelRead(wrapInboundOut(part)) }
        context.fireChannelReadComplete()
        if ending != nil { context.fireUserInboundEventTriggered(ChannelEvent.inputClosed) }
        if isStopping { context.fireUserInboundEventTriggered(ChannelShouldQuiesceEvent()) }
        readOn()
        return stream
    }

    private func take() -> Arrival? {
        defer { readOn() }
        while let part = parts.popFirst() {
            switch part {
            case .head(let sent):
                guard let head = try? heads.request(sent) else { return .malformed }
                guard Self.isShort(head) else {
                    parts.prepend(part)
                    return .long
                }
                self.head = head
                body = ByteBuffer()
            case .body(var more):
                if body.readableBytes == 0 { body = more } else { body.writeBuffer(&more) }
            case .end:
                guard let head = head.take() else { return .malformed }
                return .request(Request(head: head, body: RequestBody(buffer: body)))
            }
        }
        return isStopping && head == nil ? .end : ending
    }

    private static func isShort(_ head: HTTPRequest) -> Bool {
        let fields = head.headerFields
        guard !fields.contains(.transferEncoding), !fields.contains(.expect) else { return false }
        guard let length = fields.first(where: { $0.name == .contentLength })?.value else { return true }
        return Int(length).map { $0 <= longest } ?? false
    }

    /// Resumes reading, unless pipelined requests are still waiting to be handled.
    private func readOn() {
        guard owesRead, parts.isEmpty || isHandedOver else { return }
        owesRead = false
        context?.read()
    }

    private func deliver() {
        guard let waiting, let arrival = take() else { return }
        self.waiting = nil
        waiting.resume(returning: arrival)
    }

    private func end(_ arrival: Arrival) {
        if ending == nil { ending = arrival }
        deliver()
    }

    // MARK: The connection

    func handlerAdded(context: ChannelHandlerContext) { self.context = context }

    func handlerRemoved(context: ChannelHandlerContext) {
        self.context = nil
        encoder = nil
        departure.note()
        end(.end)
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        guard !isFinished else { return }
        let part = unwrapInboundIn(data)
        switch part {
        case .head: watch.receivedHeaders()
        case .body: break
        case .end: watch.receivedBody()
        }
        if isHandedOver { context.fireChannelRead(data) } else { parts.append(part) }
    }

    func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
        if case .end = unwrapOutboundIn(data) { watch.sentResponse() }
        context.write(data, promise: promise)
    }

    /// After the connection is handed over to Hummingbird, this call is the only sign that the last response has been
    /// written.
    func close(context: ChannelHandlerContext, mode: CloseMode, promise: EventLoopPromise<Void>?) {
        if mode != .input { watch.finish() }
        context.close(mode: mode, promise: promise)
    }

    func channelReadComplete(context: ChannelHandlerContext) {
        guard !isHandedOver else { return context.fireChannelReadComplete() }
        deliver()
    }

    func read(context: ChannelHandlerContext) {
        if parts.isEmpty || isHandedOver { context.read() } else { owesRead = true }
    }

    func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
        if case ChannelEvent.inputClosed = event { departure.note() }
        if !isHandedOver, case ChannelEvent.inputClosed = event { end(.end) }
        if !isHandedOver, event is ChannelShouldQuiesceEvent {
            isStopping = true
            if isFinished { closeSoon() } else { deliver() }
        }
        context.fireUserInboundEventTriggered(event)
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        guard !isHandedOver else { return context.fireErrorCaught(error) }
        end(error is HTTPParserError ? .malformed : .end)
    }
}
