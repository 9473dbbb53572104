import ENUM
import Logging
import NIOCore
import Node

/// One PowerDNS connection. Each request line gets one response line, in order.
final class ENUMConnection: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer
    typealias OutboundOut = ByteBuffer

    /// The maximum query size in bytes. PowerDNS queries are about 300 bytes.
    private static let longestLine = 16_384

    private let backend: RemoteBackend
    private let watch: ConnectionWatch
    private let logger: Logger
    /// A partially received line.
    private var rest: ByteBuffer?

    init(backend: RemoteBackend, watch: ConnectionWatch, logger: Logger) {
        self.backend = backend
        self.watch = watch
        self.logger = logger
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        var buffer = unwrapInboundIn(data)
        if var whole = rest {
            whole.writeBuffer(&buffer)
            buffer = whole
        }
        var answers = context.channel.allocator.buffer(capacity: 1_024)
        while let end = buffer.readableBytesView.firstIndex(of: UInt8(ascii: "\n")) {
            let length = end - buffer.readerIndex
            let answer = buffer.withUnsafeReadableBytes { bytes in
                backend.answer(UnsafeBufferPointer(rebasing: bytes.bindMemory(to: UInt8.self)[..<length]))
            }
            buffer.moveReaderIndex(forwardBy: length + 1)
            answers.writeBytes(answer)
            answers.writeInteger(UInt8(ascii: "\n"))
        }
        rest = buffer.readableBytes > 0 ? buffer : nil
        if answers.readableBytes > 0 {
            watch.answeredLine()
            context.writeAndFlush(wrapOutboundOut(answers), promise: nil)
        }
        guard buffer.readableBytes <= Self.longestLine else {
            logger.warning("an ENUM query is too long: closing the connection")
            return context.close(promise: nil)
        }
    }

    /// Applies backpressure to a client that does not read its responses.
    func channelWritabilityChanged(context: ChannelHandlerContext) {
        try? context.channel.syncOptions?.setOption(.autoRead, value: context.channel.isWritable)
        context.fireChannelWritabilityChanged()
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        // A client that disconnected mid-response will ask again.
        context.close(promise: nil)
    }
}
