/// Writes CSV with LF line endings, quoting fields only where necessary.
///
/// Fields that a spreadsheet would evaluate as formulas are escaped, and `CSVReader` restores the original text.
///
/// Source: RFC 4180, but with Unix line endings.
package struct CSVWriter: Sendable {
    package private(set) var bytes: [UInt8] = []
    /// The number of fields written to the current line.
    private var fieldCount = 0
    /// Whether to quote the fields that have another usual delimiter, so that a reader finds only the commas.
    package var quotesOtherDelimiters: Bool = false

    /// Creates a writer that reserves `capacity` bytes for its output.
    package init(capacity: Int = 0) {
        bytes.reserveCapacity(capacity)
    }

    package mutating func writeByteOrderMark() { bytes += "\u{FEFF}".utf8 }

    /// Writes a complete line.
    package mutating func write(_ fields: [String]) {
        for field in fields { self.field(field) }
        endLine()
    }

    /// Appends a field to the current line. `nil` writes an empty field.
    package mutating func field(_ text: String?) {
        if fieldCount > 0 { bytes.append(UInt8(ascii: ",")) }
        fieldCount += 1
        if var text, !text.isEmpty { text.withUTF8 { append($0) } }
    }

    private mutating func append(_ text: UnsafeBufferPointer<UInt8>) {
        let quotes =
            CSVWriter.needsQuotes(text)
            || quotesOtherDelimiters && text.contains(where: TableLayout.separators.contains)
        if quotes { bytes.append(0x22) }
        if SpreadsheetText.needsApostrophe(text) { bytes.append(UInt8(ascii: "'")) }
        guard quotes else { return bytes.append(contentsOf: text) }
        for byte in text {
            if byte == 0x22 { bytes.append(0x22) }
            bytes.append(byte)
        }
        bytes.append(0x22)
    }

    package mutating func endLine() {
        // Quote a single empty field, because readers skip blank lines.
        if fieldCount == 1, bytes.isEmpty || bytes.last == 0x0A { bytes.append(contentsOf: [0x22, 0x22]) }
        bytes.append(0x0A)
        fieldCount = 0
    }

    /// Returns and clears the buffered output. Call this method only between lines.
    package mutating func take() -> [UInt8] {
        defer { bytes.removeAll(keepingCapacity: true) }
        return bytes
    }

    private static func needsQuotes(_ text: UnsafeBufferPointer<UInt8>) -> Bool {
        // Of the bytes above the comma, only the semicolon matters.
        for index in text.indices where text[index] <= 0x2C || text[index] == 0x3B {
            switch text[index] {
            case 0x22, 0x2C, 0x0A, 0x0D: return true
            // A spreadsheet that also splits at semicolons and tabs would find a formula inside the cell.
            case 0x3B, 0x09: if SpreadsheetText.begins(text.dropFirst(index + 1).first) { return true }
            default: break
            }
        }
        return isBlank(text.first) || isBlank(text.last)
    }

    private static func isBlank(_ byte: UInt8?) -> Bool { byte == 0x20 || byte == 0x09 }
}
