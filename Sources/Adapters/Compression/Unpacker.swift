/// Reads data sequentially, and decompresses it if its first bytes identify it as gzip or zip.
///
/// Content that exceeds the size limit is rejected. If an archive declares a size above the limit, it is rejected
/// before any data is decompressed.
public final class Unpacker<Source: ByteSource> {
    private enum Packing {
        case none
        case gzip(Inflater)
        case zip(ZipReader.Content)
    }

    private static var pieceSize: Int { 262_144 }

    /// Whether `read` has returned all of the content.
    package private(set) var isFinished: Bool = false

    private let source: Source
    private let packing: Packing
    private let sizeLimit: Int
    /// How much of the source has been read.
    private var position: Int = 0
    private var unpackedSize = 0

    /// Creates a reader. `sizeLimit` is the maximum decompressed size in bytes. A zip archive must contain exactly one
    /// file.
    public convenience init(_ source: Source, sizeLimit: Int) throws {
        if let archive = try ZipReader(source) {
            guard archive.files.count == 1 else { throw UnpackingProblem.noSingleFile(count: archive.files.count) }
            try self.init(source, file: archive.files[0], in: archive, sizeLimit: sizeLimit)
        } else if try source.read(at: 0, count: 2) == [0x1F, 0x8B] {
            self.init(source, .gzip(Inflater()), sizeLimit: sizeLimit)
        } else {
            guard source.size <= sizeLimit else { throw UnpackingProblem.tooLarge(limit: sizeLimit) }
            self.init(source, .none, sizeLimit: sizeLimit)
        }
    }

    /// Creates a reader for one file of the zip archive that `source` holds.
    package convenience init(_ source: Source, file: ZipReader.File, in archive: ZipReader, sizeLimit: Int) throws {
        let content = try ZipReader.Content(of: file, in: archive)
        guard file.size <= sizeLimit else { throw UnpackingProblem.tooLarge(limit: sizeLimit) }
        self.init(source, .zip(content), sizeLimit: sizeLimit)
    }

    private init(_ source: Source, _ packing: Packing, sizeLimit: Int) {
        self.source = source
        self.packing = packing
        self.sizeLimit = sizeLimit
    }

    /// Returns the next bytes of content, or `nil` at the end. Data that is truncated or corrupt is an error.
    public func read() throws -> [UInt8]? {
        guard !isFinished else { return nil }
        let output: [UInt8]
        switch packing {
        case .none: output = try readOn(Self.pieceSize)
        case .gzip(let inflater): output = try inflate(inflater)
        case .zip(let content):
            output = try content.read(Self.pieceSize)
            position = max(position, content.position)
        }
        unpackedSize += output.count
        try UnpackingProblem.check(unpackedSize, from: position, limit: sizeLimit)
        isFinished = output.isEmpty
        return isFinished ? nil : output
    }

    private func readOn(_ count: Int) throws -> [UInt8] {
        let bytes = try source.read(at: position, count: min(count, source.size - position))
        position += bytes.count
        return bytes
    }

    /// Decompresses the input in small chunks, because each chunk can expand to many times its size and the ratio
    /// is measured by the input position.
    private func inflate(_ inflater: Inflater) throws -> [UInt8] {
        while true {
            let output = inflater.inflate()
            if !output.isEmpty { return output }
            guard inflater.state != .damaged else { throw UnpackingProblem.damagedArchive }
            let input = try readOn(16_384)
            guard !input.isEmpty else {
                guard inflater.state == .betweenMembers else { throw UnpackingProblem.damagedArchive }
                return []
            }
            inflater.supply(input)
        }
    }
}

extension Unpacker where Source == [UInt8] {
    /// Returns the entire content of in-memory data.
    package static func contents(of bytes: [UInt8], sizeLimit: Int) throws -> [UInt8] {
        let unpacker = try Unpacker(bytes, sizeLimit: sizeLimit)
        var contents: [UInt8] = []
        while let piece = try unpacker.read() { contents += piece }
        return contents
    }
}
