/// Normalizes alphanumeric codes that were typed by people or exported by other software.
package enum WrittenCode {
    /// Normalizes two kinds of input: full-width characters from East Asian keyboards, and spreadsheet number formats
    /// such as `9104.0` or `9.104E+03`.
    package static func plain(_ text: String) -> String {
        guard text.utf8.contains(where: { $0 == UInt8(ascii: ".") || $0 > 0x7E }) else {
            return text
        }
        var plain = ""
        for scalar in text.unicodeScalars {
            let isWide = (0xFF01...0xFF5E).contains(scalar.value)
            plain.unicodeScalars.append(isWide ? Unicode.Scalar(UInt8(scalar.value - 0xFEE0)) : scalar)
        }
        return wholeNumber(plain) ?? plain
    }

    /// Returns the digits of `9104.0` or `9.104E+03`. Returns `nil` for other texts and when digits were lost
    /// (`9.1E+03`).
    private static func wholeNumber(_ text: String) -> String? {
        let parts = text.uppercased().split(separator: "E", maxSplits: 1, omittingEmptySubsequences: false)
        let mantissa = parts[0].split(separator: ".", omittingEmptySubsequences: false)
        guard mantissa.count == 2, mantissa.allSatisfy({ !$0.isEmpty && $0.utf8.allSatisfy(FieldText.isDigit) }) else {
            return nil
        }
        guard parts.count == 2 else {
            return mantissa[1] == "0" ? String(mantissa[0]) : nil
        }
        let isWhole = mantissa[0].utf8.count == 1 && Int(parts[1]) == mantissa[1].utf8.count
        return isWhole ? mantissa.joined() : nil
    }
}
