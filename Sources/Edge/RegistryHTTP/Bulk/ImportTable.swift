import Formats
import NumberingLists
import Registry
import RegistryContract
import Workbooks

/// An uploaded file as a kind of list. It is unpacked and decoded once, because an import reads it several times.
struct ImportTable<List: NumberingList>: Sendable {
    private let text: ScratchFile
    private let rowLimit: Int
    /// The job's settings with the mapping that was kept for these headings.
    let settings: ImportSettings
    let mapping: ColumnMapping
    /// `nil` if the file has no header row, because any file with as many columns would look the same.
    let layout: String?
    let kept: KeptMapping?

    /// `complete` adds to a mapping what the registry knows, such as its plans.
    init(
        _ file: ScratchFile,
        _ given: ImportSettings,
        kept all: [KeptMapping],
        limits: ImportJobs.Limits,
        complete: (inout ColumnMapping) -> Void
    ) throws {
        let usable: [KeptMapping?] = given.query.forgetMapping == true ? [] : all
        let options = try (usable + [nil]).map { kept in
            var mapping: ColumnMapping = try given.adding(kept).mapping()
            complete(&mapping)
            return (kept: kept, mapping: mapping)
        }
        let plain: ColumnMapping = options[usable.count].mapping
        let contents = try TableContents(
            file,
            sizeLimit: limits.fileSize,
            sheet: given.query.sheet,
            encoding: given.encoding,
            knows: List.knownHeadings(plain)
        ) { start in
            List.isList(start, mapping: plain)
                || options.contains { $0.kept != nil && Self.layout(of: start, $0.mapping, given) == $0.kept?.layout }
        }
        try contents.refuseAmbiguity()
        let text = try ScratchFile(in: limits.folder)
        /// Returns `false` if the file has ended.
        func unpack(upTo size: Int) throws -> Bool {
            while text.size < size {
                guard !Reading.isAbandoned else { throw CancellationError() }
                guard let piece = try contents.read() else { return false }
                try text.append(piece)
            }
            return true
        }
        let hasMore: Bool = try unpack(upTo: 1 << 20)
        let start: [UInt8] = try text.read(at: 0, count: 1 << 17)
        let chosen = options.first { $0.kept == nil || Self.layout(of: start, $0.mapping, given) == $0.kept?.layout }
        (settings, mapping) = (given.adding(chosen?.kept), chosen?.mapping ?? plain)
        let layout: String? = Self.layout(of: start, mapping, given)
        (self.layout, kept) = (layout, all.first { $0.layout == layout })
        (self.text, rowLimit) = (text, limits.rows)
        guard hasMore else { return }
        // A file that doesn't start like a table is refused before a gigabyte of it is unpacked.
        var reader = TableReader(List.vocabulary(mapping))
        try reader.read(start) { _ in }
        _ = try unpack(upTo: .max)
    }

    private static func layout(of start: [UInt8], _ mapping: ColumnMapping, _ settings: ImportSettings) -> String? {
        var reader = TableReader(List.vocabulary(mapping))
        try? reader.read(start) { _ in }
        if reader.header == nil { try? reader.finish { _ in } }
        guard reader.headingLine != nil, let header = reader.header else { return nil }
        return KeptMapping.layout(settings.kind, headings: header.columns)
    }

    /// Starts at the first row.
    func reader() throws -> ListReader<List> {
        var offset: Int = 0
        let rows = TableRows(TableReader(List.vocabulary(mapping))) { [text] in
            guard !Reading.isAbandoned else { throw CancellationError() }
            let piece: [UInt8] = try text.read(at: offset, count: 1 << 16)
            offset += piece.count
            return piece.isEmpty ? nil : piece
        }
        return try ListReader(rows, limit: .numbersInRanges(rowLimit), mapping: mapping)
    }

    /// The whole lines among the first few megabytes.
    var beginning: [UInt8] {
        let bytes: [UInt8] = (try? text.read(at: 0, count: 4 << 20)) ?? []
        return bytes.count == text.size ? bytes : Array(bytes[..<(bytes.lastIndex(of: 0x0A) ?? bytes.endIndex)])
    }
}
