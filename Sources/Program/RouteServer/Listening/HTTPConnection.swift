import NIOCore
import NIOHTTP1

/// Collects each HTTP request of a connection and writes its response.
final class HTTPConnection: ChannelInboundHandler {
    typealias InboundIn = HTTPServerRequestPart
    typealias OutboundOut = HTTPServerResponsePart

    /// The same limit as a node's.
    private static let bodyLimit = 64 << 10

    private var calls: RouteCalls
    /// The request being read, or `nil` if it has been answered.
    private var head: HTTPRequestHead?
    private var body: [UInt8] = []

    init(calls: RouteCalls) {
        self.calls = calls
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        switch unwrapInboundIn(data) {
        case .head(let head):
            self.head = head
            body = []
            calls.country = head.headers.first(name: "E164-Country")
            if head.headers.first(name: "Expect")?.lowercased() == "100-continue" {
                let interim = HTTPResponseHead(version: head.version, status: .continue)
                context.writeAndFlush(wrapOutboundOut(.head(interim)), promise: nil)
            }
        case .body(let bytes):
            guard let head else { return }
            body += bytes.readableBytesView
            if body.count > Self.bodyLimit { write(.problem(.bodyTooLarge), to: head, keepsAlive: false, context) }
        case .end:
            guard let head else { return }
            write(calls.respond(to: head.method, head.uri, body: body), to: head, keepsAlive: head.isKeepAlive, context)
        }
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) { context.close(promise: nil) }

    private func write(
        _ response: RouteCalls.Response,
        to request: HTTPRequestHead,
        keepsAlive: Bool,
        _ context: ChannelHandlerContext
    ) {
        head = nil
        let headers: HTTPHeaders = [
            "Content-Type": response.type, "Content-Length": "\(response.body.count)", "Cache-Control": "no-store",
            "Connection": keepsAlive ? "keep-alive" : "close",
        ]
        let responseHead = HTTPResponseHead(version: request.version, status: response.status, headers: headers)
        context.write(wrapOutboundOut(.head(responseHead)), promise: nil)
        if request.method != .HEAD {
            context.write(wrapOutboundOut(.body(.byteBuffer(ByteBuffer(bytes: response.body)))), promise: nil)
        }
        let written = context.writeAndFlush(wrapOutboundOut(.end(nil)))
        if !keepsAlive { written.whenComplete { [channel = context.channel] _ in channel.close(promise: nil) } }
    }
}
