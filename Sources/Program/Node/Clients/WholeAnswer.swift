import HTTPTypes
import HummingbirdCore
import NIOCore

/// Encodes a short response of known length. The head and body share one buffer, so they take one socket write and one
/// TLS record.
///
/// Source: RFC 9112, sections 4 and 5. HTTPTypes has already validated the names, values and reason phrase.
final class WholeAnswer: ResponseBodyWriter {
    private static let longest = 1 << 16
    /// The capacity reserved for a typical head.
    private static let headBytes = 384

    private(set) var bytes: ByteBuffer

    /// Encodes the response's head. Returns `nil` if the response is long, or if `Content-Length` does not determine
    /// its length.
    init?(_ response: Response) {
        let code = response.status.code
        guard let length = response.body.contentLength, length <= Self.longest, code >= 200, code != 204, code != 304,
            response.headers.contains(.contentLength)
        else { return nil }
        var head: [UInt8] = []
        head.reserveCapacity(Self.headBytes)
        head.append("HTTP/1.1 ")
        head.append(String(code))
        head.append(" ")
        head.append(response.status.reasonPhrase)
        for field in response.headers {
            head.append("\r\n")
            head.append(field.name.rawName)
            head.append(": ")
            field.withUnsafeBytesOfValue { head.append(contentsOf: $0) }
        }
        head.append("\r\n\r\n")
        bytes = ByteBufferAllocator().buffer(capacity: head.count + length)
        bytes.writeBytes(head)
    }

    func write(_ buffer: ByteBuffer) { bytes.writeImmutableBuffer(buffer) }

    func finish(_ trailingHeaders: HTTPFields?) {}
}

extension [UInt8] {
    fileprivate mutating func append(_ text: String) {
        var text = text
        text.withUTF8 { append(contentsOf: $0) }
    }
}
