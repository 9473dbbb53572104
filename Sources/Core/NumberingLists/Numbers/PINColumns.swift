import Formats
import Numbering

/// What the header row of a list to port in says about its PINs.
struct PINColumns {
    /// The line of the header row, or 0 if the list has none that tells PINs from other cells.
    private(set) var headingLine: Int = 0
    /// The delimiter of a list that has such a row.
    private(set) var separator: Character?
    /// The column of the porting PINs.
    private(set) var porting: Int?
    /// The fields of the columns that the user named, which have no PINs.
    let mapped: [Int: String]

    private static let words: Set<String> = [
        "pin", "pins", "portingpin", "portpin", "transferpin", "portoutpin", "portingpac", "paccode", "passcode", "pac",
        "rio", "nip",
    ]
    /// What else a PBX has PINs for.
    private static let otherUses: Set<String> = ["voicemail", "voice", "vm", "mailbox", "conference", "conf"]

    init(_ lines: [Substring], _ mapping: ColumnMapping) {
        let text: [UInt8] = Array(lines.lazy.map(\.utf8).joined(separator: [0x0A]).prefix(1 << 17))
        var rows: TableRows = TableRows(text, TableReader(NumberColumnList.vocabulary(mapping)))
        // The reader of the numbers reports any problem.
        _ = try? rows.peek(1)
        let header: CSVHeader = rows.reader.header ?? CSVHeader([])
        mapped = mapping.fields(in: header)
        let open: [Int] = header.columns.indices.filter { [mapped] in mapped[$0] == nil }
        let column: Int? =
            open.first { Self.words.contains(header.columns[$0].listKey) }
            ?? open.first { Self.isHeading(header.columns[$0]) }
        let isKnown: Bool = header.columns.map(\.listKey).contains {
            NumberColumns.columnNames.contains($0) || NumberHeading.isLikely($0)
        }
        guard let line = rows.reader.headingLine, column != nil || isKnown,
            header.written.dropFirst().first ?? "2" != "2"
        else { return }
        (headingLine, separator, porting) = (line, rows.reader.separator.map { Character(Unicode.Scalar($0)) }, column)
    }

    private static func isHeading(_ heading: String) -> Bool {
        let parts: [String] = heading.split { !$0.isLetter }.map(String.init)
        return !words.isDisjoint(with: parts) && otherUses.isDisjoint(with: parts)
    }
}
