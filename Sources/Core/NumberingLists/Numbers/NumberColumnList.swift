import Formats
import Numbering

/// A table of which only the telephone numbers matter.
public struct NumberColumnList: NumberingList {
    public static let columnNames = NumberColumns.columnNames
    public static let isAboutNumbers = true
    /// The error for any kind of list in which no column is known to have the numbers.
    public static let noColumn = FieldError(
        field: "number",
        value: "",
        rule: "must be one of the columns in the header row"
    )

    public let places: ColumnPlaces
    public var numberColumns: NumberColumns? { numbers }
    /// Says which column was read, if the user did not choose it and another column has telephone numbers too.
    public private(set) var doubt: String?
    private let numbers: NumberColumns
    /// The unused columns whose headings also say that they hold the numbers.
    private let rivals: [Int]
    /// The other unused columns, except those of a number's fields, such as its LRN.
    private let others: [Int]

    public init(_ header: CSVHeader) throws(FieldError) { try self.init(header, mapping: ColumnMapping()) }

    public init(_ header: CSVHeader, mapping: ColumnMapping) throws(FieldError) {
        var places = try ColumnPlaces(header, mapping: mapping, targets: NumberColumns.targets)
        guard let numbers = try NumberColumns(&places) else { throw Self.noColumn }
        let unused = places.isMapped(numbers.first) && !mapping.isNumberGuessed ? [] : places.unmapped
        let names = header.columns.map(ColumnPlaces.plainName)
        // Next to the two ends of a range, a column such as `Range` usually repeats them.
        let isRange = numbers.isRange
        let named = unused.filter { NumberColumns.numberNames.contains(names[$0]) }
        rivals = isRange ? [] : named
        // A bare `Number` can be anything, so next to it, every column of telephone numbers raises a doubt.
        let related = unused.filter { names[numbers.first] == "number" || !NumberHeading.isUnrelated(names[$0]) }
        others = related.filter { !NumberList.columnNames.contains(names[$0]) } + (isRange ? named : [])
        (self.numbers, self.places) = (numbers, places)
    }

    public mutating func learn(from records: [CSVRecord]) throws(FieldError) {
        let rows = records.filter(places.fits)
        for row in rows { try checkRivals(row) }
        let sample = rows.prefix(NumberGrid.sampleSize)
        guard let other = others.first(where: { place in sample.contains { hasOtherNumber(place, $0) } }) else {
            return
        }
        let (used, unused) = (excerpt(places.name(numbers.first)), excerpt(places.name(other)))
        doubt = "the numbers are read from the column '\(used)', but '\(unused)' has telephone numbers too"
    }

    public func entry(_ record: CSVRecord) throws(FieldError) -> String? {
        // A file is read in pieces, and `learn` sees only the first.
        try checkRivals(record)
        let written = numbers.written(in: record, places)
        guard case .plain = written else { return try written.entry(for: places.text(numbers.first, record)) }
        let text = try numbers.text(in: record, places)
        return text.isEmpty ? nil : text
    }

    /// Returns the text of a row's number, or `nil` if the cell is empty. A malformed row is returned whole, so that it
    /// is reported as an invalid number.
    public func text(in record: CSVRecord) throws(NumberTexts.Problem) -> String? {
        switch read(record) {
        case .entry(let text): return text
        case .nothing: return nil
        case .wrong(let error): throw .invalid(error, line: record.line)
        case .malformed: return record.isEmpty ? nil : record.fields.joined(separator: ",")
        }
    }

    private func checkRivals(_ record: CSVRecord) throws(FieldError) {
        guard let rival = rivals.first(where: { hasOtherNumber($0, record) }) else { return }
        let rule = "and \(places.name(rival)) both have telephone numbers: choose the column to use"
        throw FieldError(field: places.name(numbers.first), value: "", rule: rule)
    }

    /// Whether a cell has a telephone number that is not just the row's number in another format.
    private func hasOtherNumber(_ place: Int, _ record: CSVRecord) -> Bool {
        guard case .plain(let cell) = DialPlanText(places.wordIfPresent(place, record)) else { return false }
        var own = ""
        if case .plain(let text) = numbers.written(in: record, places) { own = WrittenCode.plain(text) }
        let digits = { (text: String) in text.filter(\.isNumber).suffix(10) }
        return digits(cell).count == 10 && digits(cell) != digits(own) && NumberTexts.isNumber(cell)
    }
}
