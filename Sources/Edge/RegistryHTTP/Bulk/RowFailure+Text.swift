import Formats
import Numbering
import Registry
import RegistryContract

extension ImportReport.RowFailure {
    /// What the rows that failed in the same way have in common. It quotes none of their values.
    package var kind: String {
        switch reason {
        case .malformed(let text): "The row \(text)."
        case .duplicate: "An earlier row has the same number or record."
        case .contradicts: "Two rows disagree about a number, so neither is imported."
        case .contested: "Several rows have the same numbers, so none of them is imported."
        // What follows the rule for a number is about the particular number.
        case .rejected(.field(let error)):
            "The \(error.field) \(error.field == NumberField.number.name ? error.rule.prefix { $0 != ";" } : error.rule[...])."
        case .rejected(.rule(let violation)): "The numbering plan forbids it (rule \(violation.rule.rawValue))."
        case .rejected(let refusal): Problem(refused: refusal).code.title + "."
        case .unknown: "The outcome is unknown. Import the row again."
        case .unavailable: "The node could not process the row. Import it again."
        }
    }

    package var model: Model<API.ImportProblem> {
        var row = Model<API.ImportProblem> { $0.line = line }
        switch reason {
        case .malformed(let detail): (row.code, row.detail) = ("malformed-row", detail)
        case .duplicate(let line): (row.code, row.detail) = ("duplicate-row", "This row duplicates line \(line).")
        case .contradicts(let line):
            (row.code, row.detail) = (
                "duplicate-row", "Line \(line) has the same number and disagrees, so neither row is imported."
            )
        case .contested(let detail): (row.code, row.detail) = ("contested", detail)
        case .unknown: (row.code, row.detail) = (ProblemCode.unknownOutcome.rawValue, "Import the row again.")
        case .unavailable: (row.code, row.detail) = (ProblemCode.noQuorum.rawValue, "Import the row again.")
        case .rejected(let refusal):
            let problem = Problem(refused: refusal)
            (row.code, row.detail) = (problem.code.rawValue, problem.detail + (advice.map { " " + $0 } ?? ""))
            if case .field(let error) = refusal, let remedy = error.remedy { row.remedy = remedy }
            return Model(unchecked: .object((row.json.members ?? []) + problem.members))
        }
        return row
    }
}
