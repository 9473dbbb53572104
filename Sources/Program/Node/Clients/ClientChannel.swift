import Formats
import HTTPTypes
import HummingbirdCore
import Logging
import NIOCore
import NIOHTTP1
import NIOHTTPTypesHTTP1

/// Serves the requests of a client's connection, on the event loop that owns its socket.
///
/// To support bodies of any size, Hummingbird's own channel passes every part of a request and response between the
/// connection and a task. Nearly all requests here are short and arrive whole, so this channel answers them directly.
/// When a request with a long body arrives, this channel hands the connection over to Hummingbird. Handlers must not
/// block for long.
package struct ClientChannel: ServerChildChannel {
    package typealias Respond = @Sendable (Request, any Channel) async -> Response

    /// The per-connection state that the connection's task uses.
    package struct Value: ServerChildChannelValue {
        package let channel: any Channel
        let requests: NIOLoopBound<RequestCollector>
        let departure: ClientDeparture
    }

    let answer: Respond
    private let connections: ConnectionTable
    private let streaming: HTTP1Channel

    /// Health checks are answered even when other requests are refused.
    private static let healthChecks: Set<String> = ["/healthz", "/readyz"]

    /// NIO would otherwise buffer 2 MB of headers for each connection.
    private static var headerLimits: NIOHTTPDecoderLimitConfiguration {
        var limits = NIOHTTPDecoderLimitConfiguration()
        limits.maxHeaderListSize = limits.maxHeaderFieldSize
        return limits
    }

    package init(connections: ConnectionTable, answer unlimited: @escaping Respond) {
        let answer: Respond = { request, channel in
            if connections.hasRoomForRequest || Self.healthChecks.contains(request.uri.path) {
                return await unlimited(request, channel)
            }
            connections.countRefusal()
            let refusal = ConnectionRefusal.overloaded
            return request.method == .head ? refusal.createHeadResponse() : refusal
        }
        self.answer = answer
        self.connections = connections
        streaming = HTTP1Channel { request, writer, channel in
            let response = await answer(request, channel)
            try await writer.write(response: response.head, body: response.body)
        }
    }

    package func setup(channel: any Channel, logger: Logger) -> EventLoopFuture<Value> {
        channel.eventLoop.makeCompletedFuture {
            let pipeline = channel.pipeline.syncOperations
            // These pipeline features are not needed: requests are handled one at a time, the connection's task
            // responds to errors, and HTTPTypes has already validated the headers.
            try pipeline.configureHTTPServerPipeline(
                withPipeliningAssistance: false,
                withErrorHandling: false,
                withOutboundHeaderValidation: false,
                withEncoderConfiguration: .init(),
                withDecoderLimitConfiguration: Self.headerLimits
            )
            let requests = RequestCollector(
                encoder: try pipeline.context(handlerType: HTTPResponseEncoder.self),
                watch: try connections.watch(channel)
            )
            try pipeline.addHandler(requests)
            return Value(
                channel: channel,
                requests: NIOLoopBound(requests, eventLoop: channel.eventLoop),
                departure: requests.departure
            )
        }
    }

    package func handle(value: Value, logger: Logger) async {
        let channel = value.channel
        await withTaskExecutorPreference(EventLoopTaskExecutor(channel.eventLoop)) {
            await withTaskCancellationHandler {
                do {
                    let client = Reading.Client { value.departure.hasHappened }
                    try await Reading.$client.withValue(client) { try await serve(value, logger) }
                } catch {
                    logger.trace("Connection failed", metadata: ["error": "\(error)"])
                    try? await channel.close()
                }
            } onCancel: {
                channel.close(mode: .input, promise: nil)
            }
        }
    }

    private func serve(_ connection: Value, _ logger: Logger) async throws {
        let channel = connection.channel
        requests: while true {
            switch await RequestCollector.next(connection.requests) {
            case .request(let request):
                try await send(await answer(request, channel), to: connection)
                if request.headers[.connection] == "close" { break requests }
            case .long:
                let stream = try connection.requests.value.startStreaming(channel, logger)
                return await streaming.handle(value: stream, logger: logger)
            case .malformed:
                let headers: HTTPFields = [.connection: "close", .contentLength: "0"]
                try await send(Response(status: .badRequest, headers: headers), to: connection)
                break requests
            case .end:
                break requests
            }
        }
        // Let the client read the last response and close its side of the connection.
        connection.requests.value.finish()
        try await channel.closeFuture.get()
    }

    private func send(_ response: Response, to connection: Value) async throws {
        let (channel, body) = (connection.channel, response.body)
        if channel.isWritable, let whole = WholeAnswer(response) {
            try await body.write(whole)
            return connection.requests.value.send(whole.bytes)
        }
        channel.write(HTTPServerResponsePart.head(HTTPResponseHead(response.head)), promise: nil)
        try await body.write(ChannelBodyWriter(channel: channel, isWhole: body.contentLength != nil))
    }
}
