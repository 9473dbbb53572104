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
