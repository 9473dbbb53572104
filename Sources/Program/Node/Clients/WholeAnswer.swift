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
        bytes = ByteBufferAllocator().buffer(capacity: Self.headBytes + length)
        bytes.writeString("HTTP/1.1 \(code) ")
        bytes.writeString(response.status.reasonPhrase)
        for field in response.headers {
            var name = field.name.rawName
            name.withUTF8 { name in field.withUnsafeBytesOfValue { writeField(name, $0) } }
        }
        bytes.writeStaticString("\r\n\r\n")
    }

    /// Takes one write, because each has a cost of its own.
    private func writeField(_ name: UnsafeBufferPointer<UInt8>, _ value: UnsafeBufferPointer<UInt8>) {
        bytes.writeWithUnsafeMutableBytes(minimumWritableBytes: name.count + value.count + 4) { room in
            var count = 0
            func put(_ piece: UnsafeBufferPointer<UInt8>) {
                UnsafeMutableRawBufferPointer(rebasing: room[count...]).copyMemory(from: UnsafeRawBufferPointer(piece))
                count += piece.count
            }
            ("\r\n" as StaticString).withUTF8Buffer(put)
            put(name)
            (": " as StaticString).withUTF8Buffer(put)
            put(value)
            return count
        }
    }

    func write(_ buffer: ByteBuffer) { bytes.writeImmutableBuffer(buffer) }

    func finish(_ trailingHeaders: HTTPFields?) {}
}
