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
    let headings: [String]
    /// The rows below the header row.
    private let rows: [CSVRecord]
    /// How many rows have a telephone number in each column.
    private let counts: [Int: Int]

    /// The columns of a text's first rows, for a menu.
    package static func columns(of text: String) -> [Column] {
        NumberGrid(String(decoding: text.utf8.prefix(CSVReader.maximumRecordLength), as: UTF8.self)).columns
    }

    /// If the reading is abandoned, rows are missing, and `NumberTexts.read` throws.
    init(_ text: String) {
        let bytes = Array(text.utf8)
        let start = Array(bytes.prefix(CSVReader.maximumRecordLength))
        let sizes = ",;\t|".utf8.map { separator in
            (separator, Self.records(start, separator).reduce(0) { $0 + ($1.problem == nil ? $1.fields.count : 0) })
        }
        let records = Self.records(bytes, sizes.max { $0.1 < $1.1 }?.0 ?? UInt8(ascii: ","))
        let isNumber = NumberTexts.numberTest(for: records.lazy.flatMap(\.fields))
        let hasNumber = { (record: CSVRecord) in record.fields.contains(where: isNumber) }
        let wordCount = { (record: CSVRecord) in record.fields.count(where: Self.isWords) }
        let header = records.prefix(20).prefix { !hasNumber($0) }.filter { wordCount($0) > 1 }
            .max { wordCount($0) < wordCount($1) }
        let rows = records.filter { $0.line > header?.line ?? 0 }
        // Without a second cell in any row, there is nothing to choose, and a long list need not be examined.
        let isNarrow = header == nil && rows.allSatisfy { $0.fields.count == 1 }
        var (counts, examples): ([Int: Int], [Int: String]) = ([:], [:])
        var (widths, hasWords, numberRows, mostInRow): (Set<Int>, Bool, Int, Int) = ([], false, 0, 0)
        for row in rows where !isNarrow && !Reading.isAbandoned {
            let places = row.fields.indices.filter { isNumber(row.fields[$0]) }
            guard !places.isEmpty else { continue }
            for place in places {
                counts[place, default: 0] += 1
                examples[place] = examples[place] ?? row.fields[place]
            }
            widths.insert(row.fields.count)
            hasWords = hasWords || wordCount(row) > 0
            (numberRows, mostInRow) = (numberRows + 1, max(mostInRow, places.count))
        }
        let headings = header?.fields ?? []
        let names = headings.map(ColumnPlaces.plainName)
        columns = examples.sorted { $0.key < $1.key }.prefix(20).map { place, example in
            let isNamed = place < names.count && Self.isWords(names[place]) && names.count { $0 == names[place] } == 1
            return Column(position: place + 1, heading: isNamed ? headings[place] : nil, example: example)
        }
        isTable =
            widths.max() ?? 0 > 1
            && (headings.count >= widths.max() ?? 0
                || (numberRows > 1 && hasWords && (widths.count == 1 || mostInRow > 1)))
        (self.headings, self.rows, self.counts) = (headings, rows, counts)
    }

    /// Returns the one column that has the numbers, leaving out those that `mapping` ignores.
    ///
    /// A column of caller IDs does not qualify. Nor does one that is mostly empty, which in a PBX's routes would be the
    /// blocked callers.
    func onlyColumn(_ mapping: ColumnMapping) throws(NumberTexts.Problem) -> Column {
        let left = columns.filter { column in
            mapping.columns[ColumnPlaces.plainName(column.name)] == nil && mapping.columns["\(column.position)"] == nil
        }
        let rowCount = rows.count { row in row.fields.contains { $0.contains(where: \.isNumber) } }
        guard left.count == 1, 2 * counts[left[0].position - 1, default: 0] > rowCount,
            !NumberHeading.isOtherParty(ColumnPlaces.plainName(left[0].name))
        else {
            throw .whichColumn(left)
        }
        return left[0]
    }

    /// Returns the numbers in the columns that `mapping` chooses, with their ranges expanded.
    func texts(_ mapping: ColumnMapping, limit: Int, _ onRow: (NumberTexts.TableRow) -> Void)
        throws(NumberTexts.Problem) -> [String]
    {
        let width = min(rows.lazy.map(\.fields.count).max() ?? 0, TableReader.maximumColumns)
        let header = mapping.namesPositions ? (0..<width).map { "\($0 + 1)" } : headings
        let list: NumberColumnList
        do throws(FieldError) {
            list = try NumberColumnList(CSVHeader(header), mapping: mapping)
        } catch {
            throw .invalid(error, line: nil)
        }
        var texts: [String] = []
        for var row in rows where !Reading.isAbandoned {
            // A spreadsheet leaves out the empty cells at the end of a row.
            let needed = (list.numberColumns?.targets.keys.max() ?? 0) + 1
            row.fields += Array(repeating: "", count: max(needed - row.fields.count, 0))
            // A stray quotation mark in a remark says nothing against the row's number.
            if let numbers = list.numberColumns, NumberTexts.isNumber(row.fields[numbers.first]) { row.problem = nil }
            let range = list.expanded(row)
            guard texts.count + (range?.count ?? 0) <= limit else { throw .tooMany(limit: limit) }
            for record in range.map(Array.init) ?? [row] {
                guard let text = try list.text(in: record), text.contains(where: \.isNumber) else { continue }
                texts.append(text)
                onRow(NumberTexts.TableRow(text: text, record: record, list: list, headings: headings))
            }
        }
        guard texts.count <= limit else { throw .tooMany(limit: limit) }
        return texts
    }

    private static func records(_ bytes: [UInt8], _ separator: UInt8) -> [CSVRecord] {
        var (rows, records) = (TableRows(bytes, TableReader(separator: separator)), [CSVRecord]())
        while let record = try? rows.next() { records.append(record) }
        return records
    }

    /// Whether a cell is a name or a remark, as opposed to a number, a mistyped number or the `to` of a range.
    private static func isWords(_ cell: String) -> Bool {
        cell.contains(where: \.isLetter) && cell.count(where: \.isNumber) < 7
            && !isVanityNumber(cell) && !NumberRange.words.contains(cell.lowercased())
    }

    private static func isVanityNumber(_ cell: String) -> Bool {
        cell.contains(where: \.isNumber) && !cell.contains(" ") && (try? NumberText(cell))?.digits.utf8.count ?? 0 >= 10
    }
}
