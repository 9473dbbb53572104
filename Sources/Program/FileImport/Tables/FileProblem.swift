import Formats
import Glibc
import TextDecoding
import Workbooks

/// Why a file can't be read or written.
package struct FileProblem: Error, Hashable, Sendable, CustomStringConvertible {
    package let description: String
    /// Whether reading stopped because its task was canceled.
    package private(set) var isInterruption = false
    /// Whether the file can't be decoded, so that no other way to read it can succeed.
    private(set) var isAboutEncoding: Bool = false

    package init(_ description: String) {
        self.description = description
    }

    /// Names the file in an error that occurred while reading it.
    init(_ error: any Error, path: String) {
        let choice: String =
            "name its encoding, as in --encoding windows-1252 (Americas, Western Europe), windows-1250 (Central Europe) or macintosh (Mac)"
        switch error {
        case let problem as FileProblem: self = problem
        case is CancellationError:
            self.init("\(path): stopped while reading the file")
            isInterruption = true
        case WorkbookProblem.severalSheets(let names): self.init("\(path): \(error), as in '\(path)#\(names[0])'")
        case let problem as TextProblem:
            self.init("\(path): " + problem.advice(choice: choice))
            isAboutEncoding = true
        // UTF-16 without a byte order mark looks like binary data.
        case TableProblem.notText:
            self.init("\(path): \(error). " + TextProblem.cures(choice: "name its encoding with --encoding"))
        default: self.init("\(path): \(error)")
        }
    }

    /// Creates the error for a failed system call from `errno`.
    static func system(_ path: String) -> FileProblem {
        FileProblem("\(path): \(String(cString: strerror(errno)))")
    }
}
