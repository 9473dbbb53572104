import Formats
import Numbering

extension ListShape {
    static var digitsRule: String {
        "must be only digits; if it stands for several blocks, give each its own row, or name a column of ranges under range "
            + "in the plan's layout; if a spreadsheet changed it, use the original file"
    }

    /// Returns a cell that should have digits. A spreadsheet adds `.0` to an integer, but where periods group digits, the 0
    /// may be one of them.
    func digitCell(_ place: Int?, _ record: CSVRecord, _ places: ColumnPlaces) throws(FieldError) -> String {
        guard let place, ignored.contains("."),
            case let end = places.text(place, record).split(whereSeparator: { !$0.isNumber && $0 != "." }).last,
            end?.drop(while: \.isNumber) == ".0"
        else { return places.word(place, record) }
        throw places.problem(place, record, "ends in .0, which could be a digit or a spreadsheet's decimal place")
    }

    /// Returns a cell's digits and any plus sign, or `nil` if it has anything else that could carry meaning, as in
    /// `20-29`, `20/21` or `7400 (2)`. `isWhole` tells a complete number, whose punctuation only groups its digits.
    func digits(in cell: String, isWhole: (String) -> Bool = { _ in false }) -> String? {
        let text = cell.filter { $0 != " " && !ignored.contains($0) }
        // Brackets around a list or a range always mean something, whatever the layout ignores.
        let bracketed = cell.drop { !$0.isNumber }.drop { !"([".contains($0) }.prefix { !")]".contains($0) }
        guard !bracketed.contains(where: ",;-–".contains) else { return nil }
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
