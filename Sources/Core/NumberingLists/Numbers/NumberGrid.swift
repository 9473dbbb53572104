import Formats
import Numbering

/// A text's rows and columns, for finding its telephone numbers when no heading says where they are.
public struct NumberGrid: Sendable {
    /// A column that has telephone numbers.
    public struct Column: Hashable, Sendable, CustomStringConvertible {
        /// The column's position, starting at 1.
        public let position: Int
        public let heading: String?
        public let example: String

        /// What a mapping calls the column.
        public var name: String { heading ?? "\(position)" }
        public var description: String { "\(excerpt(name)) (such as \(excerpt(example)))" }
    }

    /// The columns that have telephone numbers, from left to right.
    public let columns: [Column]
    /// Whether the text is a table, as opposed to a plain list that has several numbers on a line.
    let isTable: Bool
    private let header: CSVHeader
    /// How many rows have a digit.
    private let rowCount: Int
    /// How many rows have a telephone number in each column.
    private let counts: [Int: Int]

    /// The columns of a text's first rows, for a menu.
    package static func columns(of text: String) -> [Column] {
        NumberGrid(Array(text.utf8.prefix(CSVReader.maximumRecordLength)), ColumnMapping()).columns
    }

    /// If the reading is abandoned, rows are missing, and `NumberRows` throws.
    init(_ text: [UInt8], _ mapping: ColumnMapping) {
        var table: TableRows = TableRows(text, TableReader(NumberColumnList.vocabulary(mapping)))
        var rows: [CSVRecord] = []
        while let record = try? table.next() { rows.append(record) }
        header = table.reader.header ?? CSVHeader([])
        let isNumber = NumberTexts.numberTest(for: rows.lazy.flatMap(\.fields))
        // Without a second cell in any row, there is nothing to choose, and a long list need not be examined.
        let isNarrow = table.reader.headingLine == nil && rows.allSatisfy { $0.fields.count == 1 }
        var (counts, examples): ([Int: Int], [Int: String]) = ([:], [:])
        var (widths, hasWords, numberRows, mostInRow): (Set<Int>, Bool, Int, Int) = ([], false, 0, 0)
        var hasCountry: Bool = false
        for row in rows where !isNarrow && !Reading.isAbandoned {
            let places = row.fields.indices.filter {
                isNumber(row.fields[$0]) || NumberTexts.several(in: row.fields[$0]) != nil
            }
            guard !places.isEmpty else { continue }
            for place in places {
                counts[place, default: 0] += 1
                examples[place] = examples[place] ?? row.fields[place]
            }
            widths.insert(row.fields.count)
            hasWords = hasWords || row.fields.contains(where: CellWords.isWords)
            // A plain list drops its words, and so it would drop a country.
            hasCountry =
                hasCountry
                || places.count == 1
                    && row.fields.contains { CellWords.isWords($0) && CountryName.callingCode(in: $0) != nil }
            (numberRows, mostInRow) = (numberRows + 1, max(mostInRow, places.count))
        }
        let (headings, names) = (header.written, header.columns.map(\.listKey))
        columns = examples.sorted { $0.key < $1.key }.prefix(20).map { place, example in
            let isNamed =
                place < names.count && CellWords.isWords(names[place]) && names.count { $0 == names[place] } == 1
            return Column(position: place + 1, heading: isNamed ? headings[place] : nil, example: example)
        }
        let headed: Int = headings.indices.count { headings[$0] != "\($0 + 1)" }
        isTable =
            widths.max() ?? 0 > 1
            && (headed >= widths.max() ?? 0 || hasCountry
                || (numberRows > 1 && hasWords && (widths.count == 1 || mostInRow > 1)))
        (rowCount, self.counts) = (rows.count { row in row.fields.contains { $0.contains(where: \.isNumber) } }, counts)
    }

    /// Returns the one column that has the numbers, leaving out those that `mapping` ignores.
    ///
    /// A column of caller IDs does not qualify. Nor does one that is mostly empty, which in a PBX's routes would be the
    /// blocked callers.
    func onlyColumn(_ mapping: ColumnMapping) throws(NumberTexts.Problem) -> Column {
        let mapped: [Int: String] = mapping.fields(in: header)
        let left = columns.filter { mapped[$0.position - 1] == nil }
        guard left.count == 1, 2 * counts[left[0].position - 1, default: 0] > rowCount,
            !NumberHeading.isOtherParty(left[0].name.listKey)
        else {
            throw .whichColumn(left)
        }
        return left[0]
    }
}
