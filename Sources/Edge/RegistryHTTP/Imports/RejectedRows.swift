import Formats
import Numbering
import Registry
import RegistryContract

/// The rows that were not imported, as CSV with a column for the reason. The user can correct and import them.
package struct RejectedRows: Sendable {
    package static let byteLimit: Int = 16 << 20

    private var writer = CSVWriter()
    /// The reason that an earlier import left.
    private var reasonColumn: Int?
    /// The columns that are left blank, because a PBX's export has its passwords.
    private var secretColumns: [Int] = []
    /// Whether rows were left out.
    package private(set) var isCut: Bool = false

    init() {}

    /// With `isMarked`, a byte order mark overrides the encoding that the user names for the original file.
    init(_ header: CSVHeader, isMarked: Bool) {
        let secrets: [String] = NumberField.allCases.filter { $0.access == .secret }.map(\.name.listKey)
        reasonColumn = header.index(of: "reason")
        secretColumns = header.columns.indices.filter { place in
            let words: [String] = header.columns[place].split { !$0.isLetter }.map(String.init)
            return secrets.contains(header.columns[place].listKey)
                || words.contains {
                    $0.contains("password") || ["pin", "passcode", "secret"].contains(where: $0.hasSuffix)
                }
        }
        if isMarked { writer.writeByteOrderMark() }
        writer.write(header.columns.filter { $0 != "reason" } + ["reason"])
    }

    package var bytes: [UInt8] { writer.bytes }

    mutating func add(_ record: CSVRecord, _ failure: ImportReport.RowFailure) {
        isCut = writer.bytes.count >= Self.byteLimit
        if !isCut { writer.write(fields(of: record) + [failure.model.sentence]) }
    }

    func text(of record: CSVRecord) -> String {
        var line = CSVWriter()
        line.write(fields(of: record))
        return String(String(decoding: line.bytes.dropLast(), as: UTF8.self).prefix(500))
    }

    private func fields(of record: CSVRecord) -> [String] {
        record.fields.indices.filter { $0 != reasonColumn }.map { secretColumns.contains($0) ? "" : record.fields[$0] }
    }
}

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
