/// A parsed CSV record.
package struct CSVRecord: Hashable, Sendable {
    /// The line on which the record starts, counted from 1. A record can span lines if a quoted field has line breaks.
    package var line: Int
    package var fields: [String]
    /// The syntax error, or `nil` if the record is well formed.
    package var problem: CSVProblem?

    package init(line: Int, fields: [String], problem: CSVProblem? = nil) {
        self.line = line
        self.fields = fields
        self.problem = problem
    }

    /// Roughly how many bytes of memory the record takes.
    package var size: Int { fields.reduce(0) { $0 + 16 + $1.utf8.count } }

    /// Whether every field is empty, as in the rows that spreadsheets often export below a table.
    package var isEmpty: Bool { problem == nil && fields.allSatisfy(\.isEmpty) }
}

/// A syntax error in a CSV record.
package enum CSVProblem: String, Error, Hashable, Sendable, CustomStringConvertible {
    case quoteInsideField = "an unquoted field contains a quotation mark"
    case textAfterQuote = "text follows a closing quotation mark"
    case quoteNotClosed = "a quotation mark is never closed"
    case invalidText = "the text contains bytes that are not valid characters"
    case tooLong = "the record is longer than 65,536 bytes"
    case tooWide = "the record has more than 1,000 columns"

    package var description: String { rawValue }
}
