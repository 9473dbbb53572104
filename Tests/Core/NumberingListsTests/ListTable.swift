import Formats
import Numbering
import NumberingLists

/// A list that is parsed entirely into memory.
struct ListTable<List: NumberingList>: Sendable {
    let list: List
    /// The records, excluding the header row and blank lines. A range has one record for each of its numbers.
    private(set) var records: [CSVRecord] = []

    /// Reads a table and judges its unused columns, as an import does.
    init(_ bytes: [UInt8], limit: Int = 1_000_000, mapping: ColumnMapping = ColumnMapping()) throws(ListProblem) {
        do {
            let rows = TableRows(bytes, TableReader(List.vocabulary(mapping)))
            var reader = try ListReader<List>(rows, limit: .rows(limit), mapping: mapping)
            list = reader.list
            while let record = try reader.next() { records.append(record) }
            var survey: ColumnSurvey? = list.survey
            for record in records { try survey?.add(record) }
            try survey?.finish()
        } catch let error as FieldError {
            throw .heading(error, line: 1)
        } catch {
            throw error as? ListProblem ?? .table(error as? TableProblem ?? .abandoned)
        }
    }
}
