/// Recovers a telephone number that a spreadsheet converted to scientific notation.
enum SpreadsheetNumber {
    /// Returns `12125550123` for `1.2125550123E+10`, or `nil` if the text is not in scientific notation.
    ///
    /// - Throws: `PhoneNumberError` if digits were lost, as in `1.21256E+10`, or the value is not an integer.
    static func digits(of text: [UInt8]) throws(PhoneNumberError) -> [UInt8]? {
        let sides = text.split(maxSplits: 1, omittingEmptySubsequences: false) { $0 | 0x20 == UInt8(ascii: "e") }
        guard sides.count == 2, let exponent = exponent(sides[1]), let first = sides[0].first, FieldText.isDigit(first),
            let point = sides[0].dropFirst().first, ".,".utf8.contains(point)
        else {
            return nil
        }
        var fraction = sides[0].dropFirst(2)
        guard fraction.allSatisfy(FieldText.isDigit) else {
            return nil
        }
        while fraction.count > exponent, fraction.last == UInt8(ascii: "0") {
            fraction.removeLast()
        }
        guard fraction.count <= exponent else {
            throw .decimals
        }
        // Spreadsheets also drop trailing zeros, so there is no way to tell whether the missing digits were zeros.
        guard fraction.count == exponent else {
            throw .rounded
        }
        return [first] + fraction
    }

    private static func exponent(_ text: ArraySlice<UInt8>) -> Int? {
        let digits = text.first == UInt8(ascii: "+") ? text.dropFirst() : text
        guard (1...2).contains(digits.count), digits.allSatisfy(FieldText.isDigit) else {
            return nil
        }
        return digits.reduce(0) { $0 * 10 + Int($1 - 0x30) }
    }
}
