import Formats
import Numbering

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
