import CE164Zlib

/// Writes a zip archive of less than 4 GB as a stream, one file after another.
///
/// Source: PKWARE, APPNOTE.TXT, section 4.
public final class ZipWriter {
    private struct File {
        let name: String
        let header: Int
        var checksum = crc32(0, nil, 0)
    }

    private var stream = z_stream()
    private var open: File?
    private var output: [UInt8] = []
    private var takenCount = 0
    private var directory: [UInt8] = []
    private var fileCount = 0

    public init() {
        // Negative window bits select deflate data without a header.
        let size = Int32(MemoryLayout<z_stream>.size)
        let status = deflateInit2_(&stream, 3, Z_DEFLATED, -15, 8, Z_DEFAULT_STRATEGY, ZLIB_VERSION, size)
        precondition(status == Z_OK, "zlib initialization failed: \(status)")
    }

    deinit { deflateEnd(&stream) }

    /// Ends the current file and starts another one.
    public func begin(_ name: String) {
        endFile()
        open = File(name: name, header: takenCount + output.count)
        output += Self.bytes([(0x0403_4B50, 4)] + Self.format + [(0, 12), (name.utf8.count, 2), (0, 2)]) + name.utf8
    }

    /// Appends to the current file.
    public func write(_ bytes: [UInt8]) {
        guard let checksum = open?.checksum, !bytes.isEmpty else { return }
        open?.checksum = crc32(checksum, bytes, UInt32(bytes.count))
        compress(bytes, flush: Z_NO_FLUSH)
    }

    /// Returns and clears the buffered output.
    public func take() -> [UInt8] {
        takenCount += output.count
        defer { output = [] }
        return output
    }

    /// Ends the archive and returns the rest of the output.
    public func finish() -> [UInt8] {
        endFile()
        let end = [(fileCount, 2), (fileCount, 2), (directory.count, 4), (takenCount + output.count, 4), (0, 2)]
        output += directory + Self.bytes([(0x0605_4B50, 4), (0, 4)] + end)
        return take()
    }

    /// Version 2.0, with sizes after the data, deflated, and dated January 1, 1980.
    private static let format = [(20, 2), (8, 2), (8, 2), (0, 2), (0x21, 2)]

    private func endFile() {
        guard let file = open else { return }
        compress([], flush: Z_FINISH)
        let sizes = [(Int(file.checksum), 4), (Int(stream.total_out), 4), (Int(stream.total_in), 4)]
        output += Self.bytes([(0x0807_4B50, 4)] + sizes)
        let place = [(file.name.utf8.count, 2), (0, 12), (file.header, 4)]
        directory += Self.bytes([(0x0201_4B50, 4), (20, 2)] + Self.format + sizes + place) + file.name.utf8
        fileCount += 1
        open = nil
        deflateReset(&stream)
    }

    private func compress(_ bytes: [UInt8], flush: Int32) {
        var input = bytes
        var buffer = [UInt8](repeating: 0, count: 65_536)
        input.withUnsafeMutableBufferPointer { input in
            buffer.withUnsafeMutableBufferPointer { buffer in
                stream.next_in = input.baseAddress
                stream.avail_in = UInt32(input.count)
                repeat {
                    stream.next_out = buffer.baseAddress
                    stream.avail_out = UInt32(buffer.count)
                    deflate(&stream, flush)
                    output += buffer.dropLast(Int(stream.avail_out))
                } while stream.avail_out == 0
            }
        }
    }

    /// Encodes little-endian integers, each with its width in bytes.
    private static func bytes(_ fields: [(Int, Int)]) -> [UInt8] {
        fields.flatMap { value, width in (0..<width).map { UInt8(truncatingIfNeeded: value >> (8 * $0)) } }
    }
}
