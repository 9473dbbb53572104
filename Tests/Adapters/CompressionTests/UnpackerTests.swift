import Compression
import Testing

/// Covers the compressed formats that users download and upload.
struct UnpackerTests {
    private static let text = Array((0..<50_000).map { "212,\($0),\($0 % 10)\n" }.joined().utf8)

    private static func unpack(_ bytes: [UInt8], limit: Int = 1 << 30) throws -> [UInt8] {
        try Unpacker.contents(of: bytes, sizeLimit: limit)
    }

    private static func gzip(_ bytes: [UInt8]) throws -> [UInt8] { try #require(Gzip.compress(bytes)) }

    @Test("Uncompressed data is returned unchanged, even when empty")
    func plain() throws {
        for bytes in [[], [0x50], Self.text] {
            #expect(try Self.unpack(bytes) == bytes)
        }
    }

    @Test("Gzip is recognized, with one member or several")
    func members() throws {
        let half = Self.text.count / 2
        let parts = try Self.gzip(Array(Self.text[..<half])) + Self.gzip(Array(Self.text[half...])) + [0, 0]
        for bytes in [try Self.gzip(Self.text), parts] {
            #expect(try Self.unpack(bytes) == Self.text)
        }
    }

    @Test("A zip archive yields its one file, compressed or stored, ignoring folders and hidden files")
    func archive() throws {
        for method in [8, 0] as [UInt16] {
            let archive = ZipArchive(files: [
                .init(name: "lists/", contents: [], method: 0),
                .init(name: "lists/codes.txt", contents: Self.text, method: method),
                .init(name: "__MACOSX/lists/._codes.txt", contents: [1, 2, 3], method: 0),
            ])
            #expect(try Self.unpack(archive.bytes) == Self.text)
        }
    }

    @Test("Truncated and corrupt data is reported")
    func damage() throws {
        let gzip = try Self.gzip(Self.text)
        #expect(throws: UnpackingProblem.damagedArchive) { _ = try Self.unpack(Array(gzip.dropLast())) }
        #expect(throws: UnpackingProblem.damagedArchive) { _ = try Self.unpack(Array(gzip[..<(gzip.count / 2)])) }
        var damaged = gzip
        for index in (gzip.count / 2)..<(gzip.count / 2 + 40) { damaged[index] = 0xFF }
        #expect(throws: UnpackingProblem.damagedArchive) { _ = try Self.unpack(damaged) }
        let archive = ZipArchive(files: [.init(name: "a", contents: Self.text)]).bytes
        #expect(throws: UnpackingProblem.damagedArchive) { _ = try Self.unpack(Array(archive.dropLast(30))) }
        var changed = ZipArchive(files: [.init(name: "a", contents: Self.text, method: 0)]).bytes
        changed[100] ^= 1
        #expect(throws: UnpackingProblem.damagedArchive) { _ = try Self.unpack(changed) }
    }

    @Test("An archive that is not a single readable table is rejected")
    func refused() {
        let file = { (name: String) in ZipArchive.File(name: name, contents: [1]) }
        #expect(throws: UnpackingProblem.noSingleFile(count: 0)) { _ = try Self.unpack(ZipArchive(files: []).bytes) }
        #expect(throws: UnpackingProblem.noSingleFile(count: 2)) {
            _ = try Self.unpack(ZipArchive(files: [file("a.csv"), file("b.csv")]).bytes)
        }
        #expect(throws: UnpackingProblem.encrypted) {
            _ = try Self.unpack(ZipArchive(files: [.init(name: "a", contents: [1], flags: 1)]).bytes)
        }
        #expect(throws: UnpackingProblem.unknownMethod) {
            _ = try Self.unpack(ZipArchive(files: [.init(name: "a", contents: [1], method: 1)]).bytes)
        }
    }

    @Test("Content over the limit is rejected, immediately if its size is known")
    func limits() throws {
        let large = UnpackingProblem.tooLarge(limit: 1_000)
        #expect(throws: large) { _ = try Unpacker(Self.text, sizeLimit: 1_000) }
        #expect(throws: large) {
            _ = try Unpacker(ZipArchive(files: [.init(name: "a", contents: Self.text)]).bytes, sizeLimit: 1_000)
        }
        #expect(throws: large) { _ = try Self.unpack(Self.gzip(Self.text), limit: 1_000) }
        let lie = ZipArchive(files: [.init(name: "a", contents: Self.text, saidSize: 10)])
        #expect(throws: large) { _ = try Self.unpack(lie.bytes, limit: 1_000) }
    }

    @Test("An archive's list of files is limited")
    func longDirectory() throws {
        let folders = (0..<1_200).map {
            ZipArchive.File(name: String(repeating: "a", count: 900) + "\($0)/", contents: [])
        }
        let table = ZipArchive.File(name: "a", contents: Self.text)
        #expect(try Self.unpack(ZipArchive(files: folders.prefix(1_000) + [table]).bytes) == Self.text)
        #expect(throws: UnpackingProblem.directoryTooLarge(limit: 1 << 20)) {
            _ = try Self.unpack(ZipArchive(files: folders + [table]).bytes)
        }
    }

    @Test("An error of the source is not mistaken for a corrupt archive")
    func failingSource() throws {
        struct Canceled: ByteSource {
            let bytes: [UInt8]
            var size: Int { bytes.count }

            func read(at offset: Int, count: Int) throws -> [UInt8] {
                guard !(10_000..<30_000).contains(offset) else { throw CancellationError() }
                return bytes.read(at: offset, count: count)
            }
        }
        let archive = ZipArchive(files: [.init(name: "a", contents: Self.text)])
        let unpacker = try Unpacker(Canceled(bytes: archive.bytes), sizeLimit: 1 << 30)
        #expect(throws: CancellationError.self) { while try unpacker.read() != nil {} }
    }

    @Test("A decompression bomb is rejected before it fully expands", arguments: [false, true])
    func bomb(isZip: Bool) throws {
        let contents = [UInt8](repeating: 0x61, count: 40 << 20)
        let bomb = isZip ? ZipArchive(files: [.init(name: "a", contents: contents)]).bytes : try Self.gzip(contents)
        let unpacker = try Unpacker(bomb, sizeLimit: 1 << 30)
        var count = 0
        #expect(throws: UnpackingProblem.tooDense(limit: 250)) {
            while let piece = try unpacker.read() { count += piece.count }
        }
        #expect(count <= 16 << 20)
    }
}
