/// A streaming reader for the delimited text that spreadsheets and databases export. The reader uses constant memory.
///
/// The input is UTF-8. The delimiter and header row are detected from the start of the file. A title and blank lines may
/// precede the header.
///
///     text --> TableLayout (start of the file only) --> CSVReader --> records
package struct TableReader: Sendable {
    package static let maximumColumns = 1_000
    /// The number of bytes buffered to detect the layout, unless the file is shorter.
    static let beginningLength = CSVReader.maximumRecordLength + 1

    /// The column names, or `nil` until the layout has been detected.
    package private(set) var header: CSVHeader?
    /// The line number of the header row, or `nil` if the table has none.
    package private(set) var headingLine: Int?
    /// The delimiter, or `nil` until the layout has been detected.
    package private(set) var separator: UInt8?

    private let vocabulary: TableVocabulary
    private var beginning: [UInt8] = []
    private var reader: CSVReader?

    package init(_ vocabulary: TableVocabulary) { self.vocabulary = vocabulary }

    /// Consumes the next chunk and calls `body` with each record that the chunk completes. The header row is skipped,
    /// and so are comment lines in a table that has no header.
    package mutating func read(_ text: [UInt8], _ body: (CSVRecord) -> Void) throws(TableProblem) {
        if reader != nil { return parse(text, body) }
        beginning += text
        if beginning.count >= Self.beginningLength { try begin(isWhole: false, body) }
    }

    /// Signals the end of the input and calls `body` with the remaining records.
    package mutating func finish(_ body: (CSVRecord) -> Void) throws(TableProblem) {
        if reader == nil { try begin(isWhole: true, body) }
        reader?.finish { [headingLine] in if Self.isData($0, headingLine) { body(Self.narrowed($0)) } }
    }

    private mutating func parse(_ text: [UInt8], _ body: (CSVRecord) -> Void) {
        reader?.read(text) { [headingLine] in if Self.isData($0, headingLine) { body(Self.narrowed($0)) } }
    }

    /// A table without a header can have comment lines, such as the record count in an NPAC file. In a table with a header, a
    /// line that starts with `#` may be a mistyped row and must be reported.
    private static func isData(_ record: CSVRecord, _ headingLine: Int?) -> Bool {
        headingLine.map { record.line != $0 } ?? (record.fields.count != 1 || !record.fields[0].hasPrefix("#"))
    }

    /// Drops the fields beyond the last possible column, because each takes memory even if it is empty.
    private static func narrowed(_ record: CSVRecord) -> CSVRecord {
        guard record.fields.count > maximumColumns else { return record }
        var narrow = record
        narrow.fields = Array(record.fields.prefix(maximumColumns))
        if !record.fields[maximumColumns...].allSatisfy(\.isEmpty) { narrow.problem = record.problem ?? .tooWide }
        return narrow
    }

    private mutating func begin(isWhole: Bool, _ body: (CSVRecord) -> Void) throws(TableProblem) {
        let layout = try TableLayout(beginning, vocabulary, isWhole: isWhole)
        (header, headingLine, separator) = (layout.header, layout.headingLine, layout.separator)
        reader = CSVReader(separator: layout.separator, firstLine: layout.startLine, skipsEmptyLines: true)
        parse(Array(beginning[layout.start...]), body)
        beginning = []
    }
}

/// The columns that a `TableReader` should expect. The reader uses the column names to find the header row.
package struct TableVocabulary: Sendable {
    /// Returns whether a column name is recognized.
    package var knows: @Sendable (String) -> Bool
    /// The columns to assume if there is no header row, or `nil` if a header is required.
    package var columnsWithoutHeading: [String]?
    /// How many trailing columns of `columnsWithoutHeading` may be omitted.
    package var optionalColumnCount: Int
    /// Replaces `columnsWithoutHeading` if they depend on the file. Returns the columns that suit a row, if any do.
    package var columnsOfRow: (@Sendable ([String]) -> [String]?)?
    /// Lets a table of numbers have unknown headings, or none.
    package var numberCells: NumberCells?
    /// The encoding to suggest for a file that is not UTF-8.
    package var usualEncoding: String?
    /// Delimiters to try besides the usual ones.
    package var otherSeparators: [UInt8] = []
    /// Returns whether the given field values look like a data row of a table that has no header.
    package var isRow: @Sendable ([String]) -> Bool = { _ in true }

    /// Returns whether the given names make a usable header row. Among rows with equally many recognized names, a usable
    /// one is preferred, so that a title such as `From,Example Dental` is not taken for the header.
    package var isUsable: @Sendable ([String]) -> Bool = { _ in true }

    package init(
        columnsWithoutHeading: [String]? = nil,
        optionalColumnCount: Int = 0,
        knows: @escaping @Sendable (String) -> Bool
    ) {
        self.knows = knows
        self.columnsWithoutHeading = columnsWithoutHeading
        self.optionalColumnCount = optionalColumnCount
    }

    /// Returns the columns if a record looks like a data row of a table without a header. A record with only one
    /// nonempty field is not treated as a data row, because spreadsheets pad a title row with empty fields.
    func columns(of record: CSVRecord) -> [String]? {
        guard let columns = columnsOfRow?(record.fields) ?? columnsWithoutHeading,
            (columns.count - optionalColumnCount...columns.count).contains(record.fields.count),
            columns.count == 1 || record.fields.count(where: { !$0.isEmpty }) > 1, isRow(record.fields)
        else { return nil }
        return columns
    }
}
