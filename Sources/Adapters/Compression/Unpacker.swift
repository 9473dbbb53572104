import CE164Zlib

/// Reads data sequentially, and decompresses it if its first bytes identify it as gzip or zip.
///
/// Content that exceeds the size limit is rejected. If an archive declares a size above the limit, it is rejected
/// before any data is decompressed.
public final class Unpacker<Source: ByteSource> {
    /// Whether and how the content ended.
    public enum End: Hashable, Sendable {
        /// The end has not been reached.
        case open
        case complete
        /// The compressed data ends prematurely.
        case truncated
        /// The compressed data is corrupt at the current position.
        case damaged
    }

    private enum Packing {
        case none
        case gzip(Inflater)
        case zip(Inflater)
    }

    public private(set) var end = End.open
    /// The current offset in the source. Compare this offset with the source's size to report progress.
    public private(set) var position: Int

    private let source: Source
    private let packing: Packing
    private let sizeLimit: Int
    /// The offset at which the compressed data ends.
    private let stop: Int
    private let entry: ZipDirectory.File?
    private var unpackedSize = 0
    private var checksum = crc32(0, nil, 0)

    /// Creates a reader. `sizeLimit` is the maximum decompressed size in bytes. A zip archive must contain exactly one
    /// file, unless `file` selects one.
    public init(_ source: Source, file: ZipDirectory.File? = nil, sizeLimit: Int) throws {
        self.source = source
        self.sizeLimit = sizeLimit
        let files = try file.map { [$0] } ?? ZipDirectory(source)?.files
        if let files, files.count != 1 { throw UnpackingProblem.noSingleFile(count: files.count) }
        entry = files?.first
        if let entry {
            position = try entry.start(in: source)
            guard entry.size <= sizeLimit else { throw UnpackingProblem.tooLarge(limit: sizeLimit) }
            packing = entry.isStored ? .none : .zip(Inflater(.bare))
            stop = min(position + entry.packedSize, source.size)
        } else {
            packing = try source.read(at: 0, count: 2) == [0x1F, 0x8B] ? .gzip(Inflater(.gzip)) : .none
            position = 0
            stop = source.size
        }
        if case .none = packing, stop - position > sizeLimit { throw UnpackingProblem.tooLarge(limit: sizeLimit) }
    }

    /// Returns the next bytes of content, or `nil` at the end. After a `nil` result, the `end` property says how the
    /// content ended.
    public func read() throws -> [UInt8]? {
        guard end == .open else { return nil }
        let output: [UInt8]
        switch packing {
        case .none: output = try readOn(262_144)
        case .gzip(let inflater), .zip(let inflater): output = try inflate(inflater)
        }
        unpackedSize += output.count
        try UnpackingProblem.check(unpackedSize, from: position, limit: sizeLimit)
        if entry != nil { checksum = crc32(checksum, output, UInt32(output.count)) }
        guard output.isEmpty else { return output }
        if end == .open { end = entry.map { wholeEnd(of: $0) } ?? .complete }
        return nil
    }

    private func readOn(_ count: Int) throws -> [UInt8] {
        let bytes = try source.read(at: position, count: min(count, stop - position))
        position += bytes.count
        return bytes
    }

    /// Decompresses the input in small chunks, because each chunk can expand to many times its size and progress is
    /// measured by the input position.
    private func inflate(_ inflater: Inflater) throws -> [UInt8] {
        while true {
            let output = inflater.inflate()
            if !output.isEmpty { return output }
            guard inflater.state != .damaged else {
                end = .damaged
                return []
            }
            let input = try readOn(16_384)
            guard !input.isEmpty else {
                if inflater.state == .insideMember { end = .truncated }
                return []
            }
            inflater.supply(input)
        }
    }

    private func wholeEnd(of entry: ZipDirectory.File) -> End {
        guard unpackedSize == entry.size else { return .truncated }
        return UInt32(truncatingIfNeeded: checksum) == entry.checksum ? .complete : .damaged
    }
}

extension Unpacker where Source == [UInt8] {
    /// Returns the entire content of in-memory data.
    ///
    /// - Throws: `UnpackingProblem`, including for truncated or corrupt data.
    public static func contents(of bytes: [UInt8], sizeLimit: Int) throws(UnpackingProblem) -> [UInt8] {
        do {
            let unpacker = try Unpacker(bytes, sizeLimit: sizeLimit)
            var contents: [UInt8] = []
            while let piece = try unpacker.read() { contents += piece }
            guard unpacker.end == .complete else { throw UnpackingProblem.damagedArchive }
            return contents
        } catch let problem as UnpackingProblem {
            throw problem
        } catch {
            preconditionFailure("reading from memory can't fail: \(error)")
        }
    }
}
