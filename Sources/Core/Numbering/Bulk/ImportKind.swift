/// What the rows of an imported file are.
@nonexhaustive(warn)
public enum ImportKind: String, CaseIterable, Sendable {
    case numbers
    /// Numbers with the states, dates and past ports that they have in another system.
    case migration
    case blocks
    case areaCodes = "area-codes"
    case carriers

    package var operation: Operation {
        switch self {
        case .numbers: .importNumbers
        case .migration: .takeOverNumber
        case .blocks: .manageBlocks
        case .areaCodes: .manageAreaCodes
        case .carriers: .manageOCNs
        }
    }

    /// The kind in the list of jobs, which is also stored.
    package var jobName: String {
        switch self {
        case .numbers: "import"
        case .migration: "migration"
        case .blocks: "block-import"
        case .areaCodes: "area-code-import"
        case .carriers: "carrier-import"
        }
    }

    /// Whether the file can have subscribers' data. The other kinds are published lists.
    package var isPrivate: Bool { self == .numbers || self == .migration }

    package var noun: String { isPrivate ? "numbers" : rawValue.replacing("-", with: " ") }

    /// What the rows with nothing to import are called.
    package var skippedRows: String {
        switch self {
        case .numbers: "skipped"
        case .migration: "free or ported out"
        case .blocks: "no holder"
        case .areaCodes: "not in service"
        case .carriers: "no carrier"
        }
    }
}

/// How far an import has come.
@nonexhaustive(warn)
public enum ImportState: String, CaseIterable, Sendable {
    /// Other imports have the node's turns.
    case waiting
    /// The rows are compared with each other. Nothing is written before that ends.
    case reading
    case working
    case done
    /// The file was refused, or the job could not go on.
    case failed
    case canceled
    /// The job's node stopped. Sending the file again finishes the work.
    case interrupted

    public var isEnd: Bool { ![.waiting, .reading, .working].contains(self) }
}

/// The setting that may let a refused file pass.
@nonexhaustive(warn)
public enum FileRemedy: String, CaseIterable, Sendable {
    case encoding, sheet, country, layout, columns, statuses
}
