import Formats
import Numbering

/// A list that is parsed entirely into memory.
package struct ListTable<List: NumberingList>: Sendable {
    package let list: List
    /// The records, excluding the header row and blank lines. A range has one record for each of its numbers.
    package private(set) var records: [CSVRecord]
    /// The line number of the header row, or `nil` if the table has none.
    package let headingLine: Int?
    package let examples: ReadingExamples

    /// The same table with each record's index in place of its line number, to tell the numbers of a range apart.
    package var indexed: ListTable {
        var table = self
        for index in records.indices { table.records[index].line = index }
        return table
    }

    /// Parses a complete table.
    ///
    /// - Parameters:
    ///   - bytes: The table's contents.
    ///   - firstLine: The line number at which `bytes` starts, if the table is part of a larger file.
    ///   - limit: The maximum number of records. A table with more than 200 columns can have 4,000,000 cells.
    ///   - mapping: What the user says about the columns and status values.
    /// - Throws: A `ListProblem` if the input is not a table, has an invalid header, or exceeds `limit`.
    package init(_ bytes: [UInt8], firstLine: Int = 1, limit: Int = 1_000_000, mapping: ColumnMapping = ColumnMapping())
        throws(ListProblem)
    {
        let rows: TableRows = TableRows(bytes, TableReader(List.vocabulary(mapping), firstLine: firstLine))
        try self.init(unjudged: rows, limit: limit, mapping: mapping)
        guard var survey = list.survey else { return }
        do throws(FieldError) {
            for record in records where !Reading.isAbandoned { try survey.add(record) }
            try survey.finish()
        } catch {
            throw .heading(error, line: headingLine ?? firstLine)
        }
        guard !Reading.isAbandoned else { throw .table(.abandoned) }
    }

    /// Parses a table, and leaves the survey of its unused columns to the caller.
    init(unjudged rows: TableRows, limit: Int, mapping: ColumnMapping) throws(ListProblem) {
        do {
            var reader = try ListReader<List>(rows, limit: .rows(limit), mapping: mapping)
            (list, headingLine, records) = (reader.list, reader.rows.reader.headingLine, [])
            while let record = try reader.next() { records.append(record) }
            examples = reader.examples
        } catch {
            throw error as? ListProblem ?? .table(error as? TableProblem ?? .abandoned)
        }
    }
}

/// The reason an input cannot be read as the requested kind of list.
package enum ListProblem: Error, Hashable, Sendable, CustomStringConvertible {
    case table(TableProblem)
    /// A required column is missing, or a column is ambiguous.
    case heading(FieldError, line: Int)
    case tooManyRows(limit: Int)

    package var description: String {
        switch self {
        case .table(let problem): problem.description
        case .heading(let error, let line): "line \(line): \(error.field) \(error.rule)"
        case .tooManyRows(let limit): "it has more than \(limit) rows"
        }
    }
}
