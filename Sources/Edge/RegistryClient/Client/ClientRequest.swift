import Formats
import NIOCore
import NIOHTTP1
import Numbering
import RegistryContract
import Synchronization

/// An API request that can be sent to any node.
package struct ClientRequest: Sendable {
    package var method: HTTPMethod
    /// The percent-encoded URL path, with a leading slash.
    package var path: String
    package var query: [(name: String, value: String)] = []
    package var body: Body?
    package var file: File?
    /// The endpoint that the request was built from, if any.
    var endpoint: EndpointDetails?
    /// The idempotency key, which is the same for every attempt. `nil` for reads.
    package var requestID: RequestID?
    /// The version that the record must have, which is sent in the `If-Match` header.
    package var expectedVersion: Int?
    package var overridesHold = false
    /// Whether a dry run is indicated in the body instead of the query string.
    package var saysDryRunInBody = false
    /// The index of the node to try first, or `nil` for the node that responded last.
    package var preferredNode: Int?
    /// The time limit for this request, or `nil` to use the client's configuration.
    package var timeout: Duration?
    /// The time limit for each attempt, or `nil` to use the client's configuration.
    package var attemptTimeout: Duration?
    /// Whether to take an answer from an old copy, whatever the endpoint is.
    var asksForAnyCopy: Bool = false
    /// Whether the request waits for busy nodes beyond its time limits.
    package var isBulk: Bool = false

    package struct Body: Sendable {
        package var contentType: String
        package var bytes: ByteBuffer

        package init(contentType: String, bytes: [UInt8]) {
            self.contentType = contentType
            self.bytes = ByteBuffer(bytes: bytes)
        }

        package static func json(_ value: JSONValue) -> Body {
            Body(contentType: "application/json", bytes: value.bytes)
        }
    }

    /// A body that is read piece by piece, once for each attempt.
    package struct File: Sendable {
        let contentType: String
        let size: Int
        let piece: @Sendable (_ offset: Int) throws -> [UInt8]

        package init(contentType: String, size: Int, piece: @escaping @Sendable (_ offset: Int) throws -> [UInt8]) {
            (self.contentType, self.size, self.piece) = (contentType, size, piece)
        }

        var pieces: AsyncThrowingStream<ByteBuffer, any Error> {
            let offset: Mutex<Int> = Mutex(0)
            return AsyncThrowingStream {
                let bytes: [UInt8] = try piece(offset.withLock { $0 })
                offset.withLock { $0 += bytes.count }
                return bytes.isEmpty ? nil : ByteBuffer(bytes: bytes)
            }
        }
    }

    package init(method: HTTPMethod, path: String) {
        self.method = method
        self.path = path
    }

    /// Makes the request a dry run. A node that has no dry run for the endpoint refuses the request.
    package mutating func askForDryRun() {
        if !query.contains(where: { $0.name == "dryRun" }) { query.append(("dryRun", "true")) }
    }

    /// Whether an answer from a node that isn't current will do. Otherwise, the client asks another node.
    var acceptsOldCopy: Bool {
        asksForAnyCopy || endpoint?.isServedWhenBehind != false || query.contains { $0 == ("consistency", "local") }
    }

    /// The path and query as they appear in the request line.
    var target: String {
        query.isEmpty ? path : path + "?" + PercentEncoding.form(query)
    }
}

extension RequestID {
    /// Generates a request ID from 128 random bits.
    public static func random() -> RequestID {
        var generator = SystemRandomNumberGenerator()
        return RequestID(uuid: Identifier(high: generator.next(), low: generator.next()))
    }
}
