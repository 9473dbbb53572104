import Formats
import Numbering

/// What the header row of a list to port in says about its PINs.
struct PINColumns {
    /// The line of the header row, or 0 if the list has none that tells PINs from other cells.
    private(set) var headingLine: Int = 0
    /// The delimiter of a list that has such a row.
    private(set) var separator: Character?
    /// The column of the porting PINs.
    private(set) var porting: (place: Int, heading: String)?
    /// The columns with the PINs of accounts at the losing carrier. They port nothing, but they are secrets too.
    private(set) var ofAccounts: [Int] = []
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
        let open = header.written.enumerated().filter { [mapped] in mapped[$0.offset] == nil }
            .map { (place: $0, heading: ColumnHeading($1)) }.filter { Self.isAboutPINs($0.heading) }
        let isKnown: Bool = header.columns.map(\.listKey).contains {
            NumberColumns.columnNames.contains($0) || NumberHeading.isLikely($0)
        }
        // One word above rows of several cells is a title.
        guard let line = rows.reader.headingLine, isKnown || !open.isEmpty,
            header.columns.count(where: { Int($0) == nil }) > 1
        else { return }
        (headingLine, separator) = (line, rows.reader.separator.map { Character(Unicode.Scalar($0)) })
        ofAccounts = open.filter { $0.heading.isAbout(.losingAccount) }.map(\.place)
        let others = open.filter { !ofAccounts.contains($0.place) }
        porting = (others.first { Self.words.contains($0.heading.name) } ?? others.first).map {
            ($0.place, header.columns[$0.place])
        }
    }

    private static func isAboutPINs(_ heading: ColumnHeading) -> Bool {
        let isSecret: Bool =
            heading.isAbout(.losingAccount) && ["pin", "password"].contains(where: heading.name.hasSuffix)
        return (isSecret || words.contains(heading.name) || !words.isDisjoint(with: heading.words))
            && otherUses.isDisjoint(with: heading.words)
    }
}
