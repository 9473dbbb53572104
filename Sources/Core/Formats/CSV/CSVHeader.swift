/// A table's header row, which maps column names to indexes.
public struct CSVHeader: Hashable, Sendable {
    /// The names in file order, lowercased and with surrounding spaces removed.
    public let columns: [String]

    public init(_ record: CSVRecord) {
        self.init(record.fields)
    }

    public init(_ names: [String]) {
        columns = names.map { name in
            String(name.drop { $0 == " " }.reversed().drop { $0 == " " }.reversed()).lowercased()
        }
    }

    /// Returns the index of the named column, or `nil` if there is none.
    public func index(of column: String) -> Int? {
        columns.firstIndex(of: column)
    }
}
