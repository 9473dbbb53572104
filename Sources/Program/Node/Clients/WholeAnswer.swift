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
        var bytes: ByteBuffer = ByteBufferAllocator().buffer(capacity: Self.headBytes + length)
        bytes.writeStaticString("HTTP/1.1 ")
        bytes.writeString(String(code))
        bytes.writeStaticString(" ")
        bytes.writeString(response.status.reasonPhrase)
        for field in response.headers {
            var name: String = field.name.rawName
            name.withUTF8 { name in field.withUnsafeBytesOfValue { bytes.writeHeader(name, $0) } }
        }
        bytes.writeStaticString("\r\n\r\n")
        self.bytes = bytes
    }

    func write(_ buffer: ByteBuffer) { bytes.writeImmutableBuffer(buffer) }

    func finish(_ trailingHeaders: HTTPFields?) {}
}

extension ByteBuffer {
    /// Ends the previous line, and writes a header. Each write checks the buffer's capacity and owner, so this is one.
    fileprivate mutating func writeHeader(_ name: UnsafeBufferPointer<UInt8>, _ value: UnsafeBufferPointer<UInt8>) {
        let (colon, length): (Int, Int) = (2 + name.count, 4 + name.count + value.count)
        writeWithUnsafeMutableBytes(minimumWritableBytes: length) { line in
            (line[0], line[1]) = (UInt8(ascii: "\r"), UInt8(ascii: "\n"))
            UnsafeMutableRawBufferPointer(rebasing: line[2...]).copyMemory(from: UnsafeRawBufferPointer(name))
            (line[colon], line[colon + 1]) = (UInt8(ascii: ":"), UInt8(ascii: " "))
            UnsafeMutableRawBufferPointer(rebasing: line[(colon + 2)...]).copyMemory(
                from: UnsafeRawBufferPointer(value)
            )
            return length
        }
    }
}
