import Formats
import Numbering
import NumberingLists
import Workbooks

/// Reads the numbers of a table file row by row. The file may be a workbook, or compressed with gzip or zip.
final class TableFile {
    /// The maximum count of numbers in all the ranges of a file.
    static let rangeLimit: Int = 10_000_000

    let path: String
    let list: NumberColumnList
    private var reader: ListReader<NumberColumnList>

    init(path: String, mapping: ColumnMapping) throws(FileProblem) {
        var mapping = mapping
        mapping.now = mapping.now ?? .local
        self.path = path
        let file = try FileSource(path: path)
        do {
            let contents = try TableContents(
                file,
                sizeLimit: 1 << 30,
                sheet: file.sheet,
                encoding: mapping.encoding,
                knows: NumberColumnList.knownHeadings(mapping),
                isList: NumberTexts.isList
            )
            try contents.refuseAmbiguity()
            let rows = TableRows(TableReader(NumberColumnList.vocabulary(mapping)), source: contents.readIntact)
            reader = try ListReader(rows, limit: .numbersInRanges(Self.rangeLimit), mapping: mapping)
            list = reader.list
        } catch {
            throw FileProblem(error, path: path)
        }
    }

    /// Returns the next nonempty record, or `nil` at the end. A range has one record for each of its numbers.
    func next() throws -> CSVRecord? {
        do {
            return try reader.next()
        } catch ListProblem.tooManyRows(let limit) {
            throw FileProblem("\(path): its ranges have more than \(limit) numbers; split it into smaller files")
        } catch {
            throw FileProblem(error, path: path)
        }
    }
}
