/// A table's header row, which maps column names to indexes.
package struct CSVHeader: Hashable, Sendable {
    /// The names in file order, lowercased and with surrounding spaces removed.
    package let columns: [String]
    /// The names as they were written.
    package let written: [String]

    /// Whether a name was written with a capital first letter, which this program never does.
    package var isCapitalized: Bool { written.contains { $0.first?.isUppercase == true } }

    package init(_ record: CSVRecord) {
        self.init(record.fields)
    }

    package init(_ names: [String]) {
        written = names
        columns = names.map { name in
            String(name.drop { $0 == " " }.reversed().drop { $0 == " " }.reversed()).lowercased()
        }
    }

    package static func == (left: CSVHeader, right: CSVHeader) -> Bool { left.columns == right.columns }

    package func hash(into hasher: inout Hasher) { hasher.combine(columns) }

    /// Returns the index of the named column, or `nil` if there is none.
    package func index(of column: String) -> Int? {
        columns.firstIndex(of: column)
    }
}
