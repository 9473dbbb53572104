import Numbering
import NumberingLists

/// Defines how one kind of import handles its rows.
package protocol ImportFormat: Sendable {
    associatedtype List: NumberingList

    /// What the rows are called in messages, such as "blocks".
    var noun: String { get }
    /// Identifies the kind of import. Saved progress is resumed only by the same kind.
    var kind: String { get }
    /// The label for rows with nothing to import, such as "no holder".
    var nothing: String { get }
    /// The maximum number of rows per request.
    var chunkLimit: Int { get }

    /// Returns the file's names for the columns that this import ignores.
    func unusedColumns(_ list: List) -> [String]

    /// Returns a row's key range, or `nil` if it doesn't matter. One node working alone in a range needs one round trip
    /// per row, while two nodes in the same range need more.
    func stretch(_ entry: List.Entry) -> UInt16?

    /// Imports a file with `TableImport`, calling `watch` as it progresses. This is a protocol requirement so that each
    /// format gets specialized code for its rows.
    func importTable(
        path: String,
        options: ImportOptions,
        watch: (ImportStatus) -> Void
    ) async throws -> ImportReport

    /// Sends rows and returns their outcomes in order. `requestID` is the same for every retry of the same rows, and
    /// `node` is the index of the node to try first.
    func send(_ rows: [List.Entry], requestID: RequestID, node: Int) async throws -> SentRows
}

extension ImportFormat {
    package var kind: String { noun }
    package var nothing: String { "no holder" }
    package var chunkLimit: Int { 20_000 }

    package func importTable(
        path: String,
        options: ImportOptions,
        watch: (ImportStatus) -> Void
    ) async throws -> ImportReport {
        try await TableImport(format: self, options: options).run(path: path, watch: watch)
    }

    package func unusedColumns(_ list: List) -> [String] { list.unusedColumns }

    package func stretch(_ entry: List.Entry) -> UInt16? { nil }
}
