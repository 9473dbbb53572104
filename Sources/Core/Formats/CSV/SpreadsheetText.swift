/// Protects against CSV formula injection.
///
/// A spreadsheet evaluates a cell that starts with `=`, `+`, `-` or `@` as a formula, and the cell's author may be a
/// subscriber or another carrier. A leading apostrophe forces the cell to be text, and this module's readers remove the
/// apostrophe again. Signed numeric values and canonical telephone numbers are harmless and are not escaped.
enum SpreadsheetText {
    private static let apostrophe = UInt8(ascii: "'")

    /// Whether a formula can begin with this byte.
    static func begins(_ byte: UInt8?) -> Bool {
        switch byte {
        case UInt8(ascii: "="), UInt8(ascii: "+"), UInt8(ascii: "-"), UInt8(ascii: "@"), 0x09, 0x0D: true
        default: false
        }
    }

    /// Whether a cell must be written with a leading apostrophe. A cell that already looks escaped gets a second
    /// apostrophe, so that its text survives a round trip.
    static func needsApostrophe(_ text: UnsafeBufferPointer<UInt8>) -> Bool {
        begins(text.first { $0 != apostrophe }) && !isFigure(text)
    }

    /// Whether the text is a signed numeric value, such as `+12125550123` or `-73.98`.
    private static func isFigure(_ text: UnsafeBufferPointer<UInt8>) -> Bool {
        (text.first == UInt8(ascii: "+") || text.first == UInt8(ascii: "-")) && text.count > 1
            && text.dropFirst().allSatisfy { (0x30...0x39).contains($0) || $0 == UInt8(ascii: ".") }
    }

    /// Whether a cell that starts with this byte might be escaped, in which case `content` would change the cell's
    /// text.
    static func mayBeMarked(_ first: UInt8?) -> Bool { first == apostrophe || first == UInt8(ascii: "=") }

    /// Unescapes a cell by removing the leading apostrophe, or the `="..."` wrapper that some programs use to keep
    /// digits as text.
    static func content(_ cell: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
        if cell.first == apostrophe {
            return begins(cell.first { $0 != apostrophe }) ? cell.dropFirst() : cell
        }
        let quote = UInt8(ascii: "\"")
        if cell.count >= 3, cell.starts(with: [UInt8(ascii: "="), quote]), cell.last == quote {
            return cell.dropFirst(2).dropLast()
        }
        return cell
    }
}
