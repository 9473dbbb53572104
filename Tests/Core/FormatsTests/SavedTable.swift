import Formats
import Replication

/// One of the formats in which programs save a table.
struct SavedTable {
    enum Encoding: CaseIterable {
        case utf8, utf8WithMark, utf16LittleEndian, utf16BigEndian, utf16LittleEndianWithMark, utf16BigEndianWithMark
        case windows1252
    }

    enum Extra: CaseIterable {
        case none, blankLines, title, separatorLine
    }

    var encoding: Encoding
    var separator: Character
    var lineEnd: String
    var extra: Extra
    /// Whether every cell is quoted, even when that is not required.
    var quotesAll: Bool
    /// Whitespace on both sides of a cell.
    var padding: String
    var endsLastLine: Bool

    static func random(using random: inout SplitMix64) -> SavedTable {
        SavedTable(
            encoding: Encoding.allCases.randomElement(using: &random) ?? .utf8,
            separator: [",", ";", "\t", "|"].randomElement(using: &random) ?? ",",
            lineEnd: ["\n", "\r\n", "\r"].randomElement(using: &random) ?? "\n",
            extra: Extra.allCases.randomElement(using: &random) ?? .none,
            quotesAll: Bool.random(using: &random),
            padding: ["", " "].randomElement(using: &random) ?? "",
            endsLastLine: Bool.random(using: &random)
        )
    }

    /// The first of `rows` is the header.
    func bytes(_ rows: [[String]]) -> [UInt8] {
        var lines = rows.map { $0.map(cell).joined(separator: String(separator)) }
        switch extra {
        case .none: break
        case .blankLines: lines = ["", "  "] + lines + ["", String(repeating: separator, count: rows[0].count - 1)]
        case .title: lines = ["Numbers of Example Telephone", ""] + lines
        case .separatorLine: lines = ["sep=\(separator)"] + lines
        }
        return encoded(lines.joined(separator: lineEnd) + (endsLastLine ? lineEnd : ""))
    }

    private func cell(_ text: String) -> String {
        let special: [Unicode.Scalar] = ["\"", "\n", "\r", Unicode.Scalar(String(separator)) ?? ","]
        let isQuoted =
            quotesAll || text.first == " " || text.last == " " || text.unicodeScalars.contains(where: special.contains)
        return padding + (isQuoted ? "\"" + text.replacing("\"", with: "\"\"") + "\"" : text) + padding
    }

    private func encoded(_ text: String) -> [UInt8] {
        switch encoding {
        case .utf8: Array(text.utf8)
        case .utf8WithMark: [0xEF, 0xBB, 0xBF] + text.utf8
        case .utf16LittleEndian: text.utf16.flatMap { [UInt8($0 & 0xFF), UInt8($0 >> 8)] }
        case .utf16BigEndian: text.utf16.flatMap { [UInt8($0 >> 8), UInt8($0 & 0xFF)] }
        case .utf16LittleEndianWithMark: [0xFF, 0xFE] + text.utf16.flatMap { [UInt8($0 & 0xFF), UInt8($0 >> 8)] }
        case .utf16BigEndianWithMark: [0xFE, 0xFF] + text.utf16.flatMap { [UInt8($0 >> 8), UInt8($0 & 0xFF)] }
        case .windows1252: text.unicodeScalars.map { $0 == "€" ? 0x80 : UInt8($0.value) }
        }
    }

    /// Whether the encoding has all characters of a text.
    func canWrite(_ text: String) -> Bool {
        encoding != .windows1252
            || text.unicodeScalars.allSatisfy { $0 == "€" || $0.value < 0x80 || (0xA0...0xFF).contains($0.value) }
    }
}
