import Formats
import Numbering

/// Reads the numbers of an order, a port or a lookup one by one, from a table or a plain list.
///
/// A table is streamed if a heading or the mapping names the numbers' column. Any other text is taken into memory, because all
/// of its rows decide how it is read.
package struct NumberRows {
    package typealias Table = ListReader<NumberColumnList>
    /// A number as it was written, and its row. The record of a plain list has only the line.
    package typealias Row = (text: String, record: CSVRecord)
    private typealias Problem = NumberTexts.Problem

    /// A sentence that names the numbers' column, if it has an unknown heading and was chosen as the only one with numbers.
    package private(set) var doubt: String?
    /// `nil` for a plain list.
    private(set) var table: Table?
    private var survey: ColumnSurvey?
    private var plain: ArraySlice<NumberTexts.Entry> = []
    private var open: (TableReader) throws -> TableRows
    private var mapping: ColumnMapping
    private let limit: Table.Limit

    /// `open` starts at the first row, and `whole` returns the same text in one piece.
    ///
    /// Throws a `NumberTexts.Problem` or an error of theirs, and so do the methods.
    package init(
        limit: Table.Limit,
        mapping: ColumnMapping,
        open: @escaping (TableReader) throws -> TableRows,
        whole: () throws -> String
    ) throws {
        (self.open, self.mapping, self.limit) = (open, mapping, limit)
        try openTable()
        guard table == nil else { return }
        let text: String = try whole()
        guard !ListLength.exceeds(limit.count, text) else { throw Problem.tooMany(limit: limit.count) }
        let bytes: [UInt8] = Array(text.utf8)
        if case let grid = NumberGrid(bytes, mapping), grid.isTable || mapping.mapsAnything {
            let column: NumberGrid.Column = try grid.onlyColumn(mapping)
            if column.heading != nil { doubt = "The numbers are read from the column \(column)." }
            (self.open, self.mapping) = ({ TableRows(bytes, $0) }, mapping.choosing(column.position))
            try openTable()
        }
        if table == nil {
            plain = try NumberTexts.expand(cells: NumberTexts.cells(ofPlain: text), limit: limit.count)[...]
        }
    }

    /// Reads a whole text that has at most `limit` numbers.
    static func all(in text: String, limit: Int, mapping: ColumnMapping) throws(NumberTexts.Problem) -> ([Row], Self) {
        guard !ListLength.exceeds(limit, text) else { throw .tooMany(limit: limit) }
        do {
            let open = { (reader: TableReader) in TableRows(Array(text.utf8), reader) }
            var reader: Self = try Self(limit: .rows(limit), mapping: mapping, open: open) { text }
            return (try reader.next(atMost: .max), reader)
        } catch {
            throw error as? Problem ?? .abandoned
        }
    }

    /// Leaves `table` empty if neither a heading nor the user says which column has the numbers.
    private mutating func openTable() throws {
        do {
            table = try Table(open(TableReader(NumberColumnList.vocabulary(mapping))), limit: limit, mapping: mapping)
            survey = table?.list.survey
        } catch ListProblem.heading(let error, let line) {
            if error != NumberColumnList.noColumn || mapping.choosesColumns { throw Problem.invalid(error, line: line) }
        } catch let problem as TableProblem {
            if problem == .notText || problem == .abandoned { throw problem == .notText ? Problem.notText : .abandoned }
        }
    }

    /// Reads a table to its end and starts again, because the last row can raise a doubt or have an invalid byte.
    /// Such a list has no preview, and collects no examples.
    package mutating func checkAhead() throws {
        guard table != nil else { return }
        table?.dropExamples()
        while try nextRecord() != nil {}
        try openTable()
        table?.dropExamples()
        survey = nil
    }

    /// Returns up to `count` more numbers, with their ranges expanded, or an empty array at the end.
    package mutating func next(atMost count: Int) throws -> [Row] {
        guard let list = table?.list else {
            defer { plain = plain.dropFirst(count) }
            return plain.prefix(count).map { ($0.text, CSVRecord(line: $0.line ?? 0, fields: [])) }
        }
        var rows: [Row] = []
        while rows.count < count, let record = try nextRecord() {
            if let text = try list.text(in: record) { rows.append((text, record)) }
        }
        return rows
    }

    private mutating func nextRecord() throws -> CSVRecord? {
        do {
            if let record = try table?.next() {
                // No single row stops a list.
                try? survey?.add(record)
                return record
            }
        } catch ListProblem.tooManyRows {
            throw Problem.tooMany(limit: limit.count)
        }
        if let doubts = survey?.doubts, !doubts.isEmpty { throw Problem.doubts(doubts) }
        return nil
    }
}
