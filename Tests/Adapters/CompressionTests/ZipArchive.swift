import Compression

/// Builds zip archives for tests.
struct ZipArchive {
    struct File {
        var name: String
        var contents: [UInt8]
        /// The compression method. Only 8 (deflate) compresses; other values just label the entry.
        var method: UInt16 = 8
        var flags: UInt16 = 0
        /// Overrides the file size that the archive declares.
        var saidSize: UInt32?
    }

    var files: [File]

    var bytes: [UInt8] {
        var bytes: [UInt8] = []
        var directory: [UInt8] = []
        for file in files {
            // A gzip file holds the same deflate data, between a 10-byte header and a trailer with the checksum and
            // size.
            let packed = Gzip.compress(file.contents) ?? []
            let isPacked = file.method == 8 && !packed.isEmpty
            let data = isPacked ? Array(packed.dropFirst(10).dropLast(8)) : file.contents
            let facts =
                Self.short(file.flags) + Self.short(isPacked ? 8 : file.method == 8 ? 0 : file.method) + Self.long(0)
                + (packed.isEmpty ? Self.long(0) : Array(packed.suffix(8).prefix(4))) + Self.long(UInt32(data.count))
                + Self.long(file.saidSize ?? UInt32(file.contents.count)) + Self.short(UInt16(file.name.utf8.count))
            let start = UInt32(bytes.count)
            bytes += [0x50, 0x4B, 0x03, 0x04, 20, 0] + facts + Self.short(0) + file.name.utf8 + data
            directory += [0x50, 0x4B, 0x01, 0x02, 20, 0, 20, 0] + facts + Self.short(0) + Self.short(0) + Self.short(0)
            directory += Self.short(0) + Self.long(0) + Self.long(start) + file.name.utf8
        }
        let count = Self.short(UInt16(files.count))
        return bytes + directory + [0x50, 0x4B, 0x05, 0x06, 0, 0, 0, 0] + count + count
            + Self.long(UInt32(directory.count))
            + Self.long(UInt32(bytes.count)) + Self.short(0)
    }

    private static func short(_ value: UInt16) -> [UInt8] { [UInt8(value & 0xFF), UInt8(value >> 8)] }
    private static func long(_ value: UInt32) -> [UInt8] { short(UInt16(value & 0xFFFF)) + short(UInt16(value >> 16)) }
}
