import Formats
import Numbering
import NumberingLists
import Registry

/// What one kind of import does with its rows. `ImportRun` does the rest.
protocol RowImporter: Sendable {
    associatedtype List: NumberingList
    associatedtype Row: Sendable
    /// Calls its argument with every row of the file.
    typealias Pass = ((CSVRecord) -> Void) throws -> Void

    /// The most rows that one step may take without outlasting its timeout.
    static var partSize: Int { get }

    /// Compares the rows, before anything is written. It must use `pass` at least once, and can refuse the file.
    init(_ list: List, _ context: ImportContext, _ outcome: inout ImportOutcome, pass: @escaping Pass) async throws

    /// Writes what the rows depend on.
    func begin(_ outcome: inout ImportOutcome) async throws
    /// Each part has its own copy of the importer, which can remember the row before.
    mutating func row(_ entry: List.Entry, line: Int) throws(FieldError) -> ComparedRow<Row>
    /// Applies rows. The report must have the given positions in place of lines, which the numbers of a range share.
    func apply(_ rows: [(line: Int, entry: Row)]) async throws(RequestFailure) -> ImportReport
    func finish(_ outcome: inout ImportOutcome) async
    /// A copy that writes nothing, if the file must not be a `MassChange`.
    var trial: Self? { get }
}

extension RowImporter {
    static var partSize: Int { 5_000 }
    var trial: Self? { nil }
    func begin(_ outcome: inout ImportOutcome) {}
    func finish(_ outcome: inout ImportOutcome) {}
}

/// A row in the light of its file's other rows.
enum ComparedRow<Row: Sendable> {
    case apply(Row)
    case skip
    /// An earlier row says the same.
    case same
    case reject(ImportReport.Reason)
}

/// What an importer works with.
struct ImportContext: Sendable {
    /// In a preview, this writes nothing.
    var registry: Registry
    /// It reads numbers in the file's country.
    let configuration: APIConfiguration
    let settings: ImportSettings
    let request: RegistryRequest
    let mapping: ColumnMapping
}

extension NumberingList {
    /// Calls `body` with the rows that can be read.
    func forEachEntry(in pass: @escaping ((CSVRecord) -> Void) throws -> Void, _ body: (Entry, _ line: Int) -> Void)
        throws
    {
        try pass { record in if case .entry(let entry) = read(record) { body(entry, record.line) } }
    }
}
