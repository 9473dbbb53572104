import HTTPTypes
import Hummingbird
import HummingbirdTesting
import NIOCore
import RegistryAPI
import RegistryHTTP
import RegistryTestSupport
import Testing

extension APIFixture {
    /// Reads an event stream up to the first heartbeat that follows `text`, and returns its events and comments.
    func events(
        _ path: String,
        as token: String,
        lastEvent: String? = nil,
        untilHeartbeatAfter text: String
    ) async throws -> [String] {
        var configuration = APIConfiguration()
        (configuration.streams.pause, configuration.streams.heartbeat) = (.milliseconds(10), .milliseconds(20))
        let api = RegistryAPI.responder(registry: core.registry, configuration: configuration)
        let responder = CallbackResponder<APIRequestContext> { request, context in
            var response = try await api.respond(to: request, context: context)
            do {
                try await response.body.write(StreamReader(awaited: text))
            } catch let enough as StreamReader.Enough {
                response.body = ResponseBody(byteBuffer: ByteBuffer(string: enough.text))
            }
            return response
        }
        var headers: HTTPFields = [.accept: "text/event-stream", .authorization: "Bearer " + token]
        headers[try #require(HTTPField.Name("Last-Event-ID"))] = lastEvent
        let body = try await Application(responder: responder).test(.router) { [headers] in
            try await $0.execute(uri: path, method: .get, headers: headers).body
        }
        return String(buffer: body).split(separator: "\n\n").map(String.init)
    }
}

private struct StreamReader: ResponseBodyWriter {
    struct Enough: Error {
        let text: String
    }

    let awaited: String
    var text = ""

    mutating func write(_ buffer: ByteBuffer) async throws {
        let piece = String(buffer: buffer)
        if piece.hasPrefix(": "), piece.contains("\nid: "), text.contains(awaited) { throw Enough(text: text + piece) }
        text += piece
    }

    consuming func finish(_ trailingHeaders: HTTPFields?) async throws {
        throw CancellationError()
    }
}
