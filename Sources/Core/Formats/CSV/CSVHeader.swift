/// A table's header row, which maps column names to indexes.
public struct CSVHeader: Hashable, Sendable {
    /// The names in file order, lowercased and with surrounding spaces removed.
    public let columns: [String]
    /// Whether a name was written with a capital first letter, which this program never does.
    package let isCapitalized: Bool

    public init(_ record: CSVRecord) {
        self.init(record.fields)
    }

    public init(_ names: [String]) {
        isCapitalized = names.contains { $0.first?.isUppercase == true }
        columns = names.map { name in
            String(name.drop { $0 == " " }.reversed().drop { $0 == " " }.reversed()).lowercased()
        }
    }

    public static func == (left: CSVHeader, right: CSVHeader) -> Bool { left.columns == right.columns }

    public func hash(into hasher: inout Hasher) { hasher.combine(columns) }

    /// Returns the index of the named column, or `nil` if there is none.
    public func index(of column: String) -> Int? {
        columns.firstIndex(of: column)
    }
}
