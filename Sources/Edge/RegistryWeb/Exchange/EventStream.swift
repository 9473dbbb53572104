import Hummingbird
import NIOCore
import ServiceLifecycle

/// Server-sent events for a page: something is written every second until the reader goes or the stream is old.
enum EventStream {
    /// Between two events.
    static let pause: Duration = .seconds(1)
    /// After so many events the stream ends, and the browser opens another one.
    static let length = 900

    /// `write`: writes one event.
    static func response(_ write: @escaping @concurrent @Sendable (inout any ResponseBodyWriter) async throws -> Void)
        -> Response
    {
        let body = ResponseBody { output in
            try await output.write(ByteBuffer(string: "retry: 2000\n\n"))
            for _ in 0..<length {
                guard !Task.isShuttingDownGracefully else { break }
                try await write(&output)
                try await Task.sleep(for: pause)
            }
            try await output.finish(nil)
        }
        return Response(
            status: .ok,
            headers: [.contentType: "text/event-stream", .cacheControl: "no-store"],
            body: body
        )
    }

    /// An event with JSON as its data.
    static func event(_ json: ByteBuffer, name: String? = nil) -> ByteBuffer {
        var buffer = ByteBuffer()
        if let name { buffer.writeString("event: \(name)\n") }
        buffer.writeString("data: ")
        buffer.writeImmutableBuffer(json)
        buffer.writeString("\n\n")
        return buffer
    }
}
