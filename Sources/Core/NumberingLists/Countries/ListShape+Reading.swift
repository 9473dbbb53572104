import Formats
import Numbering

extension ListShape {
    /// Returns the meaning of a record's status, or `nil` if the list has no status column.
    func status(_ place: Int?, _ record: CSVRecord, _ places: ColumnPlaces) throws(FieldError) -> Status? {
        guard let place else { return nil }
        let cell = places.text(place, record)
        let found =
            statuses.first { $0.text == cell } ?? statuses.first { $0.text.listKey == cell.listKey }
            ?? statuses.first { $0.text.hasSuffix("*") && cell.listKey.hasPrefix($0.text.listKey) }
        guard let found else {
            throw places.problem(
                place,
                record,
                "must be a status that the plan lists: " + statuses.map(\.text).joined(separator: ", ")
            )
        }
        return found.meaning
    }
}

extension TableVocabulary {
    /// Expects any of a plan's layouts, or else the columns `others`.
    init<Status>(_ layouts: [(shape: ListShape<Status>, headings: [String])], others: [String] = []) {
        let names = Set((layouts.flatMap(\.headings) + others).map(\.listKey))
        self.init(columnsWithoutHeading: layouts.lazy.compactMap(\.shape.columns).first) { names.contains($0.listKey) }
        otherSeparators = layouts.compactMap(\.shape.separator)
    }
}

extension ColumnPlaces {
    /// Returns the layout whose headings the table has, or else the one that it comes closest to.
    func closest<Layout>(of layouts: [Layout], headings: (Layout) -> [String]) -> Layout? {
        // Of two layouts that both fit, the one with more columns may be the one that has the status.
        let ranks = layouts.map { (headings($0).count { find([$0.listKey]).isEmpty }, -headings($0).count) }
        return layouts.indices.min { ranks[$0] < ranks[$1] }.map { layouts[$0] }
    }

    /// Finds the columns that a plan names.
    mutating func take(headings: [String]) throws(FieldError) -> [String?: Int] {
        var found: [String?: Int] = [:]
        for heading in headings where found[heading] == nil {
            guard let place = try take([heading.listKey]) else {
                throw FieldError(
                    field: heading,
                    value: "",
                    rule: "is missing: the country's plan expects this column in the header row"
                )
            }
            found[heading] = place
        }
        return found
    }

    /// Returns a cell's digits, without separators. The result is empty if the column is missing.
    func digits(_ place: Int?, _ record: CSVRecord) throws(FieldError) -> String {
        guard let place else { return "" }
        let cell = word(place, record)
        let digits = cell.utf8.dropLast(cell.hasSuffix(".0") ? 2 : 0).filter { !" -.()/".utf8.contains($0) }
        guard digits.count <= 16,
            digits.dropFirst(digits.first == UInt8(ascii: "+") ? 1 : 0).allSatisfy({ (0x30...0x39).contains($0) })
        else {
            throw problem(place, record, "must be digits; if a spreadsheet changed them, use the original file")
        }
        return String(decoding: digits, as: UTF8.self)
    }
}

extension NumberingPlan {
    /// Removes the country code with its plus sign, or the trunk prefix, from a list's digits.
    func national(_ digits: String) -> String {
        if digits.hasPrefix("+\(code)") { return String(digits.dropFirst("+\(code)".count)) }
        // Any other trunk prefix can also be the start of an area code, as 8 is in Russia.
        guard let trunkPrefix, trunkPrefix.hasPrefix("0"), digits.hasPrefix(trunkPrefix) else { return digits }
        return String(digits.dropFirst(trunkPrefix.count))
    }
}
