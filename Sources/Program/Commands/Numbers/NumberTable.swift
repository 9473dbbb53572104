import Formats
import Numbering

/// The columns that commands can show of a number.
enum NumberTable {
    /// All fields except secrets.
    static let columns: [String] = NumberField.allCases.filter { $0.access != .secret }.map(\.name)

    /// Returns a record with its custom fields beside the others.
    static func flattened(_ record: JSONValue) -> JSONValue {
        guard let custom = record["custom"]?.members else { return record }
        return .object(custom + (record.members ?? []))
    }
}
