import Formats
import Numbering

/// A kind of table that can be imported, defined by its column names and how its cells are parsed.
///
/// Column names are matched case-insensitively on letters and digits only, so `NPA-NXX`, `npa_nxx` and `Npa Nxx` are
/// equivalent.
package protocol NumberingList: Sendable {
    /// The parsed form of one row.
    associatedtype Entry: Sendable

    /// All recognized column names, normalized to lowercase letters and digits.
    static var columnNames: Set<String> { get }
    /// Whether each row is about a telephone number or a range.
    static var isAboutNumbers: Bool { get }
    /// Whether a quotation mark in an unquoted field is ordinary text.
    static var allowsBareQuotes: Bool { get }
    /// The columns to assume if there is no header row, or `nil` if a header is required.
    static var columnsWithoutHeading: [String]? { get }
    /// How many trailing columns of `columnsWithoutHeading` may be omitted.
    static var optionalColumnCount: Int { get }
    /// Whether the given field values look like a data row of a table that has no header.
    static func isRowWithoutHeading(_ fields: [String]) -> Bool

    /// Locates the list's columns in a header row, as the user mapped them.
    ///
    /// - Throws: A `FieldError` if a required column is missing or a column is ambiguous.
    init(_ header: CSVHeader, mapping: ColumnMapping) throws(FieldError)

    /// Returns the columns that a `TableReader` should expect.
    static func vocabulary(_ mapping: ColumnMapping) -> TableVocabulary

    /// Examines the first records to resolve formats that are ambiguous in a single row, such as whether the month or
    /// the day comes first in dates.
    ///
    /// - Throws: A `FieldError` if the records show that a column which matters was not understood.
    mutating func learn(from records: [CSVRecord]) throws(FieldError)

    /// The columns that this list ignores, as they are named in the table.
    var unusedColumns: [String] { get }
    var places: ColumnPlaces { get }
    /// What the rows so far say about the unused columns, or `nil` if there is nothing to judge.
    var survey: ColumnSurvey? { get }
    /// The columns that hold telephone numbers and ranges, or `nil` if the list is not about numbers.
    var numberColumns: NumberColumns? { get }

    /// The columns that say which number or block a row is about, in ascending order.
    var subjectColumns: [Int] { get }
    /// Returns what those columns mean, or `nil` if the row is invalid.
    func subject(of record: CSVRecord, _ reader: NumberReader) -> RowSubject?

    /// Corrects what a person may leave out of a row, before it is read.
    func complete(_ record: inout CSVRecord)

    /// Parses a record. Returns `nil` if the record describes a code or number that is unassigned or not in service.
    ///
    /// - Throws: A `FieldError` if a cell is not valid for its column.
    func entry(_ record: CSVRecord) throws(FieldError) -> Entry?
}

/// The result of parsing one row of a list.
package enum ListRow<Entry: Sendable>: Sendable {
    case entry(Entry)
    /// The row describes a code or number that is unassigned or not in service, so there is nothing to import.
    case nothing
    /// The row is structurally invalid. The text gives the reason, such as "has 4 fields instead of 5".
    case malformed(String)
    /// A cell is not valid for its column.
    case wrong(FieldError)
}

extension NumberingList {
    public static var columnsWithoutHeading: [String]? { nil }
    public static var isAboutNumbers: Bool { false }
    public static var allowsBareQuotes: Bool { false }
    public static var optionalColumnCount: Int { 0 }
    public static func isRowWithoutHeading(_ fields: [String]) -> Bool { true }
    public var unusedColumns: [String] { places.unused }
    package var survey: ColumnSurvey? { nil }
    public var numberColumns: NumberColumns? { nil }

    package mutating func learn(from records: [CSVRecord]) {}

    package func complete(_ record: inout CSVRecord) {}

    package var subjectColumns: [Int] { numberColumns?.targets.keys.sorted() ?? [] }

    package func subject(of record: CSVRecord, _ reader: NumberReader) -> RowSubject? {
        (try? numberColumns?.text(in: record, places)).flatMap { try? reader.number($0) }.map { ($0, $0.description) }
    }

    /// Locates the columns by their headings and the first records, and learns from those records.
    package init(_ header: CSVHeader, mapping: ColumnMapping, firstRecords records: [CSVRecord]) throws(FieldError) {
        try self.init(header, mapping: ColumnGuess(header, records, mapping, for: Self.self).mapping)
        try learn(from: records)
    }

    package static func vocabulary(_ mapping: ColumnMapping) -> TableVocabulary {
        let isChosen: Bool = isAboutNumbers && mapping.numberPlace != nil
        var vocabulary = TableVocabulary(
            columnsWithoutHeading: isChosen ? nil : columnsWithoutHeading,
            optionalColumnCount: optionalColumnCount
        ) { heading in
            let name = heading.listKey
            return columnNames.contains(name) || Int(name) == nil && mapping.columns[name] != nil
                || (isAboutNumbers && (NumberHeading.isLikely(name) || NumberParts.columnNames.contains(name)))
        }
        vocabulary.isRow = { isRowWithoutHeading($0) }
        vocabulary.isUsable = { (try? Self(CSVHeader($0), mapping: mapping)) != nil }
        if isChosen || Self.self == NumberColumnList.self { vocabulary.numberCells = numberCells(mapping) }
        return vocabulary
    }

    static func numberCells(_ mapping: ColumnMapping) -> NumberCells {
        NumberCells(
            place: mapping.numberPlace,
            isRagged: Self.self == NumberColumnList.self,
            isNumber: {
                NumberTexts.isNumber($0) || NumberTexts.hasTrunkPrefix($0) || NumberTexts.several(in: $0) != nil
            },
            isWords: CellWords.isWords
        )
    }

    /// Returns the test for the headings that mean something, by which a sheet's header of two rows is joined.
    package static func knownHeadings(_ mapping: ColumnMapping) -> (String) -> Bool {
        let knows = vocabulary(mapping).knows
        return { heading in
            // An import acts on `Status`, so `Order` above it must stay, unless the user has mapped the column.
            if Self.self == NumberList.self, heading.lowercased().hasSuffix(" status") {
                return mapping.columns["status"] == nil
            }
            return knows(heading)
                || isAboutNumbers
                    && (CustomerColumns.isHeading(heading) || StatusColumn.otherNames.contains(heading.listKey)
                        || ColumnHeading(heading).isAbout(.disconnection, .portDay))
        }
    }

    /// Whether the start of a workbook's sheet holds this kind of list.
    package static func isList(_ beginning: [UInt8], mapping: ColumnMapping = ColumnMapping()) -> Bool {
        var rows = TableRows(beginning, TableReader(vocabulary(mapping)))
        guard let records = try? rows.peek(TableRows.sampleSize), !records.isEmpty, let header = rows.reader.header
        else { return false }
        return (try? Self(header, mapping: ColumnGuess(header, records, mapping, for: Self.self).mapping)) != nil
    }

    package func read(_ record: CSVRecord) -> ListRow<Entry> {
        if let problem = record.problem, problem != .quoteInsideField || !Self.allowsBareQuotes {
            return .malformed(problem.description)
        }
        guard places.fits(record) else {
            return .malformed("has \(record.fields.count) fields instead of \(places.expectedCount(for: record))")
        }
        do throws(FieldError) {
            return try entry(record).map { .entry($0) } ?? .nothing
        } catch {
            return .wrong(error)
        }
    }
}

/// The start of a heading or a cell, in a form that is safe to print.
func excerpt(_ text: String) -> String { FieldError(field: "", value: text, rule: "").value }

extension FieldError {
    /// The rule and the offending value, such as "nxx must be 3 digits; it is '5x5'".
    package var sentence: String {
        "\(Int(field) == nil ? "" : "column ")\(field) \(rule)" + (value.isEmpty ? "" : "; it is '\(value)'")
    }
}
