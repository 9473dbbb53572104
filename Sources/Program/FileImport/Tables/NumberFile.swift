import Formats
import Numbering
import NumberingLists
import Workbooks

/// The unparsed phone numbers in a file, which is either a table of any length or a plain list. Ranges are
/// expanded.
package struct NumberFile {
    /// The maximum size of a plain list in bytes, enough for a few million numbers.
    package static let listLimit = 64 << 20

    package static let columnAdvice =
        "To choose a column, use --column NAME=number, with its heading or its position. To ignore one, use --column NAME=ignore."

    private enum Source {
        case table(TableFile)
        case list(ArraySlice<String>)
    }

    private var source: Source

    /// Opens a file. `doubt` is called with a sentence if the numbers are under an unknown heading.
    package init(path: String, mapping: ColumnMapping = ColumnMapping(), doubt: (String) -> Void = { _ in })
        throws(FileProblem)
    {
        func advise(_ sentence: String) { doubt(sentence + " " + Self.columnAdvice) }
        if let table = try Self.table(at: path, mapping: mapping) {
            var survey: ColumnSurvey? = table.list.survey
            // The last row can raise a doubt or have an invalid byte, so the file is read twice.
            do { while let record = try table.next() { try survey?.add(record) } } catch {
                throw FileProblem(error, path: path)
            }
            if let doubts = survey?.doubts, !doubts.isEmpty { throw Self.problem(.doubts(doubts), at: path) }
            source = .table(try TableFile(path: path, mapping: mapping))
            return
        }
        let text: String = try Self.text(at: path, encoding: mapping.encoding)
        let limit: Int = TableFile.rangeLimit
        do throws(NumberTexts.Problem) {
            source = .list(try NumberTexts.read(text, limit: limit, mapping: mapping, doubt: advise)[...])
        } catch {
            throw Self.problem(error, at: path)
        }
    }

    /// Returns `nil` if neither a heading nor the user says which column has the numbers.
    private static func table(at path: String, mapping: ColumnMapping) throws(FileProblem) -> TableFile? {
        do {
            return try TableFile(path: path, mapping: mapping)
        } catch {
            if error.isAboutEncoding { throw error }
            return nil
        }
    }

    /// Returns a whole list as text. The file may be a workbook, or compressed.
    package static func text(at path: String, encoding: String?) throws(FileProblem) -> String {
        let file = try FileSource(path: path)
        do {
            let contents = try TableContents(
                file,
                sizeLimit: listLimit,
                sheet: file.sheet,
                encoding: encoding,
                knows: NumberList.knownHeadings(ColumnMapping()),
                isList: NumberTexts.isList
            )
            try contents.refuseAmbiguity()
            return try contents.readList()
        } catch {
            throw FileProblem(error, path: path)
        }
    }

    /// Describes a problem with a list. `advice` is added if choosing a column may solve it.
    package static func problem(_ problem: NumberTexts.Problem, at path: String, advice: String = columnAdvice)
        -> FileProblem
    {
        FileProblem("\(path): \(problem)" + (problem.isAboutColumns ? ". " + advice : ""))
    }

    /// Returns up to `count` more entries, or an empty array at the end.
    package mutating func next(atMost count: Int) throws -> [String] {
        switch source {
        case .list(let rest):
            source = .list(rest.dropFirst(count))
            return Array(rest.prefix(count))
        case .table(let table):
            var texts: [String] = []
            while texts.count < count, let record = try table.next() {
                do {
                    if let text = try table.list.text(in: record) { texts.append(text) }
                } catch {
                    throw FileProblem(error, path: table.path)
                }
            }
            return texts
        }
    }
}
