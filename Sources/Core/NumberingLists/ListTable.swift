import Formats
import Numbering

/// A list that is parsed entirely into memory.
package struct ListTable<List: NumberingList>: Sendable {
    package let list: List
    /// The records, excluding the header row and blank lines. A range has one record for each of its numbers.
    package private(set) var records: [CSVRecord]

    /// Parses a table, and leaves the survey of its unused columns to the caller.
    package init(unjudged rows: TableRows, limit: Int, mapping: ColumnMapping) throws(ListProblem) {
        do {
            var reader = try ListReader<List>(rows, limit: .rows(limit), mapping: mapping)
            (list, records) = (reader.list, [])
            while let record = try reader.next() { records.append(record) }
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
