import Formats
import Hummingbird
import Numbering
import Registry

extension Response {
    /// What became of the rows of a table.
    ///
    /// `malformed`: rows that never came to the registry; `rows`: how many did.
    /// `standing`: of an inventory, how its numbers stand now.
    static func importReport(
        _ report: ImportReport,
        _ malformed: [ImportReport.RowFailure],
        rows: Int,
        noHolder: Int = 0,
        unusedColumns: [String],
        standing: NumberCounts? = nil
    ) throws(Problem) -> Response {
        var unknown = 0
        var unavailable = 0
        for problem in report.problems {
            switch problem.reason {
            case .unknown: unknown += 1
            case .unavailable: unavailable += 1
            case .malformed, .duplicate, .rejected: break
            }
        }
        // A node that could try nothing at all answers like any other command, so that clients go to the next one.
        guard rows == 0 || unavailable < rows else {
            throw Problem(.noQuorum, "nothing was written; another node may answer")
        }
        let problems = (report.problems + malformed).sorted { $0.line < $1.line }
        return .json { writer in
            writer.beginObject()
            writer.member("rows", rows + malformed.count + noHolder)
            writer.member("changed", report.changed)
            writer.member("unchanged", report.unchanged)
            writer.member("rejected", problems.count - unknown - unavailable)
            writer.member("noHolder", noHolder)
            writer.member("unknown", unknown)
            writer.member("unavailable", unavailable)
            writer.name("unusedColumns")
            writer.value(.array(unusedColumns.map { .string($0) }))
            if let standing { writer.standing(standing) }
            writer.name("problems")
            writer.beginArray()
            for problem in problems { writer.importProblem(problem) }
            writer.endArray()
            writer.endObject()
        }
    }
}

extension JSONWriter {
    fileprivate mutating func standing(_ counts: NumberCounts) {
        name("standing")
        beginArray()
        for group in counts.groups {
            beginObject()
            member("ocn", group.ocn?.description)
            member("state", group.state.rawValue)
            member("count", counts[group])
            endObject()
        }
        endArray()
    }

    /// A row that did not take effect: its line, a code and a sentence.
    fileprivate mutating func importProblem(_ problem: ImportReport.RowFailure) {
        beginObject()
        member("line", problem.line)
        switch problem.reason {
        case .malformed(let detail):
            member("code", "malformed-row")
            member("detail", detail)
        case .duplicate(let line):
            member("code", "duplicate-row")
            member("detail", "line \(line) is about the same")
        case .rejected(let refusal):
            let reason = Problem(refused: refusal)
            member("code", reason.code.rawValue)
            member("detail", reason.detail ?? reason.code.title)
            reason.writeMembers(to: &self)
        case .unknown:
            member("code", ProblemCode.unknownOutcome.rawValue)
            member("detail", "import the row again")
        case .unavailable:
            member("code", ProblemCode.noQuorum.rawValue)
            member("detail", "import the row again")
        }
        endObject()
    }
}
