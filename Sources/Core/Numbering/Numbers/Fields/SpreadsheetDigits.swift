/// Recognizes what a spreadsheet makes of a text that consists of digits, such as an account number or a ZIP code.
package enum SpreadsheetDigits {
    /// Whether `text` is `original` as a spreadsheet would save it: without its leading zeros or plus sign, with
    /// decimals added, or with every digit after the 15th turned into 0.
    static func isAltered(_ text: String, from original: String) -> Bool {
        let digits = original.utf8.dropFirst(original.utf8.first == UInt8(ascii: "+") ? 1 : 0)
        guard !digits.isEmpty, digits.allSatisfy(FieldText.isDigit), text != original else { return false }
        let value = Array(digits.dropLast().drop { $0 == 0x30 }) + digits.suffix(1)
        let rounded = value.prefix(15) + repeatElement(0x30, count: max(value.count - 15, 0))
        return [value, Array(rounded)].contains(Array(WrittenCode.plain(text).utf8))
    }

    /// Whether the text is in scientific notation, such as `1.23457E+11`, which is how a spreadsheet saves 12 or more
    /// digits.
    package static func isScientific(_ text: String) -> Bool {
        let bytes = text.utf8
        guard bytes.count >= 5, bytes.reversed().dropFirst(2).starts(with: "+E".utf8) else { return false }
        return (Array(bytes.dropLast(4)) + bytes.suffix(2)).allSatisfy {
            FieldText.isDigit($0) || ".,".utf8.contains($0)
        }
    }

    /// Restores the leading zeros of a field whose values have a fixed width. Returns `nil` if none can be missing.
    package static func padded(_ text: String, as field: NumberField) -> String? {
        let widths: ClosedRange<Int>
        switch field {
        case .locationZIP: widths = 3...5
        case .ocn, .altSPID, .portedFrom, .originalOCN: widths = 1...4
        default:
            guard let width = field.plain?.type.width else { return nil }
            widths = 1...width
        }
        let digits = WrittenCode.plain(text).utf8
        guard widths.dropLast().contains(digits.count), digits.allSatisfy(FieldText.isDigit), digits.first != 0x30
        else { return nil }
        return String(repeating: "0", count: widths.upperBound - digits.count) + String(digits)
    }
}
