import Formats
import Numbering
import NumberingLists

extension ListTable {
    /// Reads a table and judges its unused columns, as an import does.
    init(_ bytes: [UInt8], limit: Int = 1_000_000, mapping: ColumnMapping = ColumnMapping()) throws(ListProblem) {
        try self.init(unjudged: TableRows(bytes, TableReader(List.vocabulary(mapping))), limit: limit, mapping: mapping)
        var survey = list.survey
        do throws(FieldError) {
            for record in records { try survey?.add(record) }
            try survey?.finish()
        } catch {
            throw .heading(error, line: 1)
        }
    }
}
