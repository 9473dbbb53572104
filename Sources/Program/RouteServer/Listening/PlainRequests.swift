import NIOCore
import NIOHTTP1

/// Answers the requests that nearly all switches send, without the cost of the full HTTP pipeline.
///
/// At the first request of any other kind, or one that arrives in pieces, the handler passes the rest of the connection
/// to that pipeline. Only one of the two ever decides where a request ends.
final class PlainRequests: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer
    typealias InboundOut = ByteBuffer
    typealias OutboundOut = ByteBuffer

    private let calls: RouteCalls
    private var hasPassedOn = false
    /// The last response, whose memory is used again.
    private var message = ByteBuffer()

    init(calls: RouteCalls) {
        self.calls = calls
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        guard !hasPassedOn else { return context.fireChannelRead(data) }
        var received = unwrapInboundIn(data)
        while let request = received.withUnsafeReadableBytes(PlainRequest.init) {
            received.moveReaderIndex(forwardBy: request.length)
            Self.write(calls.respond(to: .GET, request.target, body: []), to: &message)
            context.writeAndFlush(wrapOutboundOut(message), promise: nil)
        }
        guard received.readableBytes > 0 else { return }
        hasPassedOn = true
        context.fireChannelRead(wrapInboundOut(received))
    }

    private static func write(_ response: RouteCalls.Response, to message: inout ByteBuffer) {
        message.clear()
        if response.status == .ok {
            message.writeStaticString("HTTP/1.1 200 OK\r\nContent-Type: ")
        } else {
            message.writeString("HTTP/1.1 \(response.status)\r\nContent-Type: ")
        }
        message.writeString(response.type)
        message.writeStaticString("\r\nCache-Control: no-store\r\nConnection: keep-alive\r\nContent-Length: ")
        message.writeString(String(response.body.count))
        message.writeStaticString("\r\n\r\n")
        response.body.withUnsafeBytes { _ = message.writeBytes($0) }
    }
}
