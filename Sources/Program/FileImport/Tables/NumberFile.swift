import Formats
import NumberingLists
import Workbooks

/// The unparsed phone numbers in a file, which may be a workbook, or compressed with gzip or zip. Ranges are expanded.
package struct NumberFile {
    private static let tableLimit: Int = 1 << 30
    /// The maximum size of a plain list in bytes, enough for a few million numbers.
    private static let listLimit: Int = 64 << 20
    /// The maximum count of numbers in all the ranges of a file.
    private static let rangeLimit: Int = 10_000_000

    private let path: String
    private var rows: NumberRows

    /// Opens a file. `doubt` is called with a sentence if the numbers are under an unknown heading.
    package init(path: String, mapping: ColumnMapping = ColumnMapping(), doubt: (String) -> Void = { _ in })
        throws(FileProblem)
    {
        self.path = path
        do {
            rows = try NumberRows(limit: .numbersInRanges(Self.rangeLimit), mapping: mapping) { reader in
                let knows: (String) -> Bool = NumberColumnList.knownHeadings(mapping)
                return TableRows(
                    reader,
                    source: try Self.open(path, Self.tableLimit, mapping.encoding, knows).read
                )
            } whole: {
                try Self.text(at: path, encoding: mapping.encoding)
            }
            if let sentence = rows.doubt { doubt(sentence + " " + FileProblem.columnAdvice) }
            try rows.checkAhead()
        } catch {
            throw FileProblem(error, path: path)
        }
    }

    /// Returns up to `count` more entries, or an empty array at the end.
    package mutating func next(atMost count: Int) throws -> [String] {
        do { return try rows.next(atMost: count).map(\.text) } catch { throw FileProblem(error, path: path) }
    }

    /// Returns a whole list as text.
    package static func text(at path: String, encoding: String?) throws(FileProblem) -> String {
        do {
            return try open(path, listLimit, encoding, NumberList.knownHeadings(ColumnMapping())).readList()
        } catch {
            throw FileProblem(error, path: path)
        }
    }

    private static func open(_ path: String, _ sizeLimit: Int, _ encoding: String?, _ knows: (String) -> Bool) throws
        -> TableContents<FileSource>
    {
        let file = try FileSource(path: path)
        let contents = try TableContents(
            file,
            sizeLimit: sizeLimit,
            sheet: file.sheet,
            encoding: encoding,
            knows: knows,
            isList: NumberTexts.isList
        )
        try contents.refuseAmbiguity()
        return contents
    }
}
