import Formats
import Glibc
import NumberingLists
import TextDecoding
import Workbooks

/// Why a file can't be read or written.
package struct FileProblem: Error, Hashable, Sendable, CustomStringConvertible {
    package let description: String
    /// Whether reading stopped because its task was canceled.
    package private(set) var isInterruption = false

    package static let columnAdvice: String =
        "To choose a column, use --column NAME=number, with its heading or its position. To ignore one, use --column NAME=ignore."

    package init(_ description: String) {
        self.description = description
    }

    /// Names the file in an error that occurred while reading it. `advice` is added if choosing a column may solve it.
    package init(_ error: any Error, path: String, advice: String = columnAdvice) {
        let choice: String =
            "name its encoding, as in --encoding windows-1252 (Americas, Western Europe), windows-1250 (Central Europe) or macintosh (Mac)"
        switch error {
        case let problem as FileProblem: self = problem
        case is CancellationError, NumberTexts.Problem.abandoned:
            self.init("\(path): stopped while reading the file")
            isInterruption = true
        case WorkbookProblem.severalSheets(let names): self.init("\(path): \(error), as in '\(path)#\(names[0])'")
        case let problem as TextProblem: self.init("\(path): " + problem.advice(choice: choice))
        // UTF-16 without a byte order mark looks like binary data.
        case TableProblem.notText, NumberTexts.Problem.notText:
            self.init("\(path): \(error). " + TextProblem.cures(choice: "name its encoding with --encoding"))
        case NumberTexts.Problem.tooMany: self.init("\(path): \(error); split it into smaller files")
        case let problem as NumberTexts.Problem where problem.isAboutColumns: self.init("\(path): \(error). \(advice)")
        default: self.init("\(path): \(error)")
        }
    }

    /// Creates the error for a failed system call from `errno`.
    static func system(_ path: String) -> FileProblem {
        FileProblem("\(path): \(String(cString: strerror(errno)))")
    }
}
