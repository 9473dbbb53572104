import Numbering

extension ListShape {
    static var digitsRule: String {
        "must be only digits; a layout can name a column of ranges under range, and punctuation that means nothing under "
            + "ignore; if a spreadsheet changed the cell, use the original file"
    }

    /// Returns a cell's digits and any plus sign, or `nil` if it has anything else that could carry meaning, as in
    /// `20-29`, `20/21` or `7400 (2)`. `isWhole` tells a complete number, whose punctuation only groups its digits.
    func digits(in cell: String, isWhole: (String) -> Bool = { _ in false }) -> String? {
        // A spreadsheet adds this to an integer, but where periods group digits, the 0 may be one of them.
        let isDecimal = cell.hasSuffix(".0") && cell.count { $0 == "." } == 1
        guard !isDecimal || !ignored.contains(".") else { return nil }
        let text = cell.dropLast(isDecimal ? 2 : 0).filter { $0 != " " && !ignored.contains($0) }
        let isMark = { (character: Character) in "-./()".contains(character) }
        let groups = text.split(whereSeparator: isMark)
        let digits = groups.joined()
        guard digits.utf8.count <= 16, text.first.map({ !isMark($0) || $0 == "(" }) ?? true,
            text.last.map({ !isMark($0) || text.first == "(" && $0 == ")" }) ?? true,
            digits.utf8.dropFirst(digits.hasPrefix("+") ? 1 : 0).allSatisfy({ (0x30...0x39).contains($0) })
        else { return nil }
        guard groups.count > 1 else { return digits }
        // The end of a range is at most one digit longer than its start, as in 98-102.
        let isTooLong = groups[1].count > groups[0].count + (groups[0].hasPrefix("0") ? 0 : 1)
        let isNoRange = groups.count == 2 && (isTooLong || text.hasPrefix("(\(groups[0]))"))
        return isNoRange || isWhole(digits) && !isWhole(groups.dropLast().joined()) ? digits : nil
    }
}
