import Formats
import Numbering

/// A table of which only the telephone numbers matter.
public struct NumberColumnList: NumberingList {
    public static let columnNames = NumberColumns.columnNames
    public static let isAboutNumbers = true
    /// The error for any kind of list in which no column is known to have the numbers.
    package static let noColumn = FieldError(
        field: "number",
        value: "",
        rule: "must be one of the columns in the header row"
    )

    public let places: ColumnPlaces
    public var numberColumns: NumberColumns? { numbers }
    public var survey: ColumnSurvey?
    private let numbers: NumberColumns

    package init(_ header: CSVHeader, mapping: ColumnMapping) throws(FieldError) {
        var places = try ColumnPlaces(header, mapping: mapping, targets: NumberColumns.targets)
        guard let numbers = try NumberColumns(&places, mapping) else { throw Self.noColumn }
        (self.numbers, self.places) = (numbers, places)
        survey = ColumnSurvey(mapping.listUse, places, mapping, numbers: numbers)
    }

    /// A list whose column had to be chosen is often typed by hand, with titles and remarks between its rows.
    package func complete(_ record: inout CSVRecord) {
        guard places.isMapped(numbers.first) else { return }
        // A spreadsheet leaves out the empty cells at the end of a row.
        record.fields += repeatElement("", count: max(places.header.columns.count - record.fields.count, 0))
        let cell: String = record.fields[numbers.first]
        // A stray quotation mark in a remark says nothing against the row's number.
        if record.problem != nil, NumberTexts.isNumber(cell) { record.problem = nil }
        if !record.fields.contains(where: { $0.contains(where: \.isNumber) }) { record.problem = nil }
        if record.problem == nil, !cell.contains(where: \.isNumber) { record.fields[numbers.first] = "" }
    }

    package func entry(_ record: CSVRecord) throws(FieldError) -> String? {
        guard !numbers.hasNoNumber(record, places) else { return nil }
        let written = numbers.written(in: record, places)
        guard case .plain = written else { return try written.entry(for: places.text(numbers.first, record)) }
        return try numbers.text(in: record, places)
    }

    /// Returns the text of a row's number, or `nil` if the cell is empty. A malformed row is returned whole, so that it
    /// is reported as an invalid number.
    package func text(in record: CSVRecord) throws(NumberTexts.Problem) -> String? {
        switch read(record) {
        case .entry(let text): return text
        case .nothing: return nil
        case .wrong(let error): throw .invalid(error, line: record.line)
        case .malformed: return record.isEmpty ? nil : record.fields.joined(separator: ",")
        }
    }
}
