import CE164Zlib

/// In-memory gzip compression. Source: RFC 1952.
public enum Gzip {
    /// Returns the compressed bytes, or `nil` if they would be larger than the input.
    public static func compress(_ bytes: [UInt8]) -> [UInt8]? {
        deflated(bytes[...], level: Z_BEST_COMPRESSION, room: bytes.count)
    }

    /// Compresses one chunk of a larger file as a gzip member. Concatenated members form a valid gzip file.
    ///
    /// Such a file is compressed while a client waits. The fastest level makes a snapshot a fifth larger than the
    /// default level does, in less than half the time.
    public static func member(_ bytes: ArraySlice<UInt8>) -> [UInt8] {
        // Incompressible data grows by 5 bytes per 65,535 (RFC 1951, section 3.2.4). The extra 64 bytes leave room for
        // gzip's header and trailer.
        let room = bytes.count + bytes.count / 1_000 + 64
        guard let member = deflated(bytes, level: Z_BEST_SPEED, room: room) else {
            preconditionFailure("the buffer is large enough for any gzip member")
        }
        return member
    }

    /// Returns `nil` if the compressed data exceeds `room` bytes.
    private static func deflated(_ bytes: ArraySlice<UInt8>, level: Int32, room: Int) -> [UInt8]? {
        var stream = z_stream()
        // Adding 16 to the window bits selects the gzip format.
        let isReady = deflateInit2_(
            &stream,
            level,
            Z_DEFLATED,
            15 + 16,
            8,
            Z_DEFAULT_STRATEGY,
            ZLIB_VERSION,
            Int32(MemoryLayout<z_stream>.size)
        )
        guard isReady == Z_OK else { return nil }
        defer { deflateEnd(&stream) }
        var isComplete = false
        let output = [UInt8](unsafeUninitializedCapacity: room) { output, count in
            bytes.withUnsafeBufferPointer { input in
                stream.next_in = UnsafeMutablePointer(mutating: input.baseAddress)
                stream.avail_in = UInt32(input.count)
                stream.next_out = output.baseAddress
                stream.avail_out = UInt32(room)
                isComplete = deflate(&stream, Z_FINISH) == Z_STREAM_END
            }
            count = room - Int(stream.avail_out)
        }
        return isComplete ? output : nil
    }
}
