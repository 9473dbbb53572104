import CZip

/// Reads a zip archive with libzip, which verifies each file's checksum.
package final class ZipReader {
    package struct File {
        package let name: String
        /// The uncompressed size that the archive declares.
        package let size: Int
        fileprivate let index: UInt64
    }

    /// The maximum size of the central directory, in bytes.
    private static let longestDirectory: Int = 1 << 20
    /// How much libzip reads to find the directory: the records at the archive's end, and a comment of 64 kB.
    private static let longestEnd: Int = 66_000

    /// The files in the archive, excluding folders, hidden files and macOS metadata.
    package private(set) var files: [File] = []

    private let input: ZipInput
    private let archive: OpaquePointer

    /// Reads the list of an archive's files. Returns `nil` if the source is not a zip archive.
    package init?(_ source: some ByteSource) throws {
        let magic: [UInt8] = try source.read(at: 0, count: 4)
        guard magic == [0x50, 0x4B, 0x03, 0x04] || magic == [0x50, 0x4B, 0x05, 0x06] else { return nil }
        let input = ZipInput(source)
        // libzip keeps the whole directory in memory, and has no limit of its own.
        var allowance: Int = Self.longestDirectory + Self.longestEnd
        input.willRead = {
            allowance -= $0
            if allowance < 0 { throw UnpackingProblem.directoryTooLarge(limit: Self.longestDirectory) }
        }
        let bytes: OpaquePointer? = input.makeSource()
        guard let archive = zip_open_from_source(bytes, ZIP_RDONLY, nil) else {
            zip_source_free(bytes)
            throw input.failure ?? UnpackingProblem.damagedArchive
        }
        input.willRead = { _ in }
        self.input = input
        self.archive = archive
        files = try (0..<UInt64(zip_get_num_entries(archive, 0))).compactMap(file(at:))
    }

    deinit { zip_discard(archive) }

    private func file(at index: UInt64) throws -> File? {
        var status = zip_stat_t()
        guard zip_stat_index(archive, index, ZIP_FL_ENC_RAW, &status) == 0 else {
            throw UnpackingProblem.damagedArchive
        }
        // Some Windows programs separate folders with backslashes.
        let name = String(String(cString: status.name).map { $0 == "\\" ? "/" : $0 })
        // The relationships of a workbook are in a file named `_rels/.rels`.
        let isHidden: Bool = name.split(separator: "/").contains {
            $0 == "__MACOSX" || ($0.hasPrefix(".") && $0 != ".rels")
        }
        return name.hasSuffix("/") || isHidden ? nil : File(name: name, size: Int(clamping: status.size), index: index)
    }

    /// The content of one file.
    final class Content {
        private let reader: ZipReader
        private let handle: OpaquePointer

        init(of file: File, in reader: ZipReader) throws {
            guard let handle = zip_fopen_index(reader.archive, file.index, 0) else {
                switch zip_error_code_zip(zip_get_error(reader.archive)) {
                case ZIP_ER_NOPASSWD, ZIP_ER_ENCRNOTSUPP: throw UnpackingProblem.encrypted
                case ZIP_ER_COMPNOTSUPP: throw UnpackingProblem.unknownMethod
                default: throw reader.input.failure ?? UnpackingProblem.damagedArchive
                }
            }
            self.reader = reader
            self.handle = handle
        }

        deinit { zip_fclose(handle) }

        /// The offset up to which the archive has been read.
        var position: Int { reader.input.position }

        /// Returns up to `count` more bytes, or none at the end.
        func read(_ count: Int) throws -> [UInt8] {
            var result: Int64 = 0
            let bytes = [UInt8](unsafeUninitializedCapacity: count) { buffer, initialized in
                result = zip_fread(handle, buffer.baseAddress, UInt64(count))
                initialized = max(Int(result), 0)
            }
            if let failure = reader.input.failure { throw failure }
            guard result >= 0 else { throw UnpackingProblem.damagedArchive }
            return bytes
        }
    }
}
