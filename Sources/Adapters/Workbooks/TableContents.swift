import Compression
import Formats
import TextDecoding

/// Reads a file that holds a table as UTF-8 text, whether the file is plain, compressed with gzip or zip, or a workbook.
/// A sheet of an .xlsx or .ods workbook is converted to CSV.
///
/// The format is detected from the contents, because names are often wrong.
public final class TableContents<Source: ByteSource> {
    private enum Reader {
        case text(Unpacker<Source>, TextDecoder)
        case sheet(SheetStream)
    }

    private let reader: Reader
    private let marks: SheetMarks

    /// Sentences that say where a sheet looks different from what is read, such as its hidden rows.
    package var warnings: [String] { marks.warnings }

    /// Opens a file. A workbook is checked against its limits here, which takes as long as reading the sheet.
    ///
    /// - Parameters:
    ///   - source: The file's bytes.
    ///   - sizeLimit: The maximum size of the text, in bytes.
    ///   - sheet: The name of the sheet to read, if the file is a workbook.
    ///   - encoding: The name of a text file's encoding. A workbook declares its own.
    ///   - knows: Whether the list has a use for a heading, which decides how a header of two rows is joined.
    ///   - isList: Whether the first rows of a sheet look like the wanted list. It chooses a sheet if none is named.
    /// - Throws: `WorkbookProblem`, `UnpackingProblem`, or an error of the source.
    package init(
        _ source: Source,
        sizeLimit: Int,
        sheet: String? = nil,
        encoding: String? = nil,
        knows: (String) -> Bool = { _ in false },
        isList: ([UInt8]) -> Bool
    ) throws {
        if let workbook = try Self.workbook(source, sizeLimit: sizeLimit) {
            let opened = try workbook.open(workbook.sheet(named: sheet, isList: isList), knows: knows)
            (reader, marks) = (.sheet(opened.stream), opened.marks)
        } else {
            reader = .text(try Unpacker(source, sizeLimit: sizeLimit), try TextDecoder(encoding: encoding))
            marks = SheetMarks()
        }
    }

    /// Throws instead of the `warnings`, where nobody sees the rows before they are used.
    package func refuseAmbiguity() throws(WorkbookProblem) {
        if let problem = marks.problem { throw problem }
    }

    /// Returns the next bytes of text, or `nil` at the end.
    ///
    /// - Throws: `TextProblem` at the first byte that is not valid in the file's encoding, and `UnpackingProblem` for a file
    ///   that is truncated or corrupt.
    public func read() throws -> [UInt8]? {
        switch reader {
        case .text(let unpacker, let decoder):
            guard !unpacker.isFinished else { return nil }
            let bytes: [UInt8]? = try unpacker.read()
            return try decoder.decode(bytes ?? [], isLast: bytes == nil)
        case .sheet(let stream): return try stream.read()
        }
    }

    /// Returns all the remaining text.
    public func readAll() throws -> [UInt8] {
        var contents: [UInt8] = []
        while let piece = try read() {
            guard !Reading.isAbandoned else { throw CancellationError() }
            contents += piece
        }
        return contents
    }

    /// Like `readAll`, for a list that need not be a table, and whose reader wouldn't notice binary data.
    package func readList() throws -> String {
        let text: [UInt8] = try readAll()
        guard !text.contains(0) else { throw TableProblem.notText }
        return String(decoding: text, as: UTF8.self)
    }

    private static func workbook(_ source: Source, sizeLimit: Int) throws -> (any Workbook)? {
        guard let archive = try ZipReader(source) else {
            if let problem = try otherFormat(source) { throw problem }
            return nil
        }
        let parts = WorkbookParts(source, archive, sizeLimit: sizeLimit)
        if parts.contains("[Content_Types].xml") { return try ExcelWorkbook(parts) }
        if parts.contains("content.xml") || parts.contains("encrypted-package") {
            return try OpenDocumentWorkbook(parts)
        }
        guard !parts.contains("Index/Document.iwa") else { throw WorkbookProblem.unsupported("an Apple Numbers file") }
        return nil
    }

    /// Names the formats that people mistake for a workbook that can be read.
    private static func otherFormat(_ source: Source) throws -> WorkbookProblem? {
        let start = try source.read(at: 0, count: 512)
        guard start.starts(with: [0xD0, 0xCF, 0x11, 0xE0]) else {
            let text = String(decoding: start.drop { $0 <= 0x20 || $0 >= 0x80 }.prefix(16), as: UTF8.self).lowercased()
            if text.hasPrefix("%pdf-") { return .unsupported("a PDF document") }
            let isMarkup = ["<?xml", "<html", "<!doctype", "<table"].contains(where: text.hasPrefix)
            return isMarkup ? .unsupported("a web page or an XML file") : nil
        }
        // Office keeps both old workbooks and encrypted new ones in a compound file. The names in the first sectors of
        // its directory tell them apart. Source: Microsoft, [MS-CFB] and [MS-OFFCRYPTO].
        guard start.count >= 52, case let shift = Int(start[30]) | Int(start[31]) << 8, shift <= 12 else {
            return .damaged
        }
        let sector = Int(start.withUnsafeBytes { $0.loadUnaligned(fromByteOffset: 48, as: UInt32.self) }.littleEndian)
        let names = try source.read(at: (sector + 1) << shift, count: 4_096).filter { $0 != 0 }
        let isEncrypted = ["Encrypt", "DataSpaces"].contains { name in
            names.indices.contains { names[$0...].starts(with: name.utf8) }
        }
        return isEncrypted ? .encrypted : .unsupported("an old Excel file (.xls)")
    }
}
