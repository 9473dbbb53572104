import Algorithms
import Formats
import Numbering

/// A table's columns and coded values, and how an import would read them. It is what the user needs to map them, so it
/// is available even if the table can't be imported as it is.
public struct TableSketch: Sendable {
    public struct Column: Sendable {
        public let name: String
        /// The first few different values.
        public let examples: [String]
        /// The field that the column is read as unless the user maps it, if any.
        public let recognized: String?
        /// Whether the heading alone did not settle the field.
        public let isGuess: Bool
        /// The field that an unused column looks like. Only the user can decide that it is.
        package let suggestion: String?
        /// A sentence that says why the user has to map or ignore the column.
        package let doubt: String?
    }

    /// A status or a line type.
    public struct Value: Sendable {
        public let value: String
        /// What the value is read as without a mapping, if anything.
        public let recognized: String?
    }

    /// The maximum number of columns, and of a column's different values, that are listed.
    private static let limit = 100

    public let columns: [Column]
    /// The values of the status column and of the line type column, or `nil` if the table has no such column.
    public let statuses: [Value]?
    public let lineTypes: [Value]?

    /// Returns `nil` if the text is not a table with a header row.
    package init?<List: MappableList>(_ bytes: [UInt8], as _: List.Type, mapping: ColumnMapping) {
        var vocabulary: TableVocabulary = List.vocabulary(mapping)
        vocabulary.numberCells = List.numberCells(mapping)
        var rows: TableRows = TableRows(bytes, TableReader(vocabulary))
        guard let records = try? rows.peek(20_000), rows.reader.headingLine != nil, let header = rows.reader.header
        else { return nil }
        let chosen: [Int: String] = mapping.fields(in: header)
        let guess = ColumnGuess(header, records, mapping, for: List.self)
        var suggested: ColumnGuess = guess
        suggested.addSuggestions(for: List.self)
        let fields = guess.fields
        let list = try? List(header, mapping: guess.mapping)
        var survey = list?.survey
        for record in records where !Reading.isAbandoned { try? survey?.add(record) }
        let (targets, doubts) = (list?.targets, survey?.doubts ?? [])
        columns = header.columns.indices.filter { place in
            place < Self.limit || doubts.contains { $0.place == place } || chosen[place] != nil
        }.compactMap { place in
            let (heading, name) = (header.columns[place], header.columns[place].listKey)
            let doubt = doubts.first { $0.place == place }
            guard !name.isEmpty || doubt != nil || chosen[place] != nil else { return nil }
            // While one column stops the import, the others are still known by their own headings.
            let isSettled = targets != nil && chosen[place] == nil
            let field = isSettled ? targets?[place] : fields[place] ?? List.field(of: heading)
            let isImported =
                field.map {
                    List.targets.contains($0) || mapping.moreTargets.contains($0) || $0 == NumberParts.target
                } ?? false
            return Column(
                name: name.isEmpty ? "\(place + 1)" : heading,
                examples: Array(Self.values(at: place, in: records.prefix(200)).filter { !$0.isEmpty }.prefix(3)),
                recognized: isImported ? field : nil,
                isGuess: fields[place] != nil,
                suggestion: fields[place] == nil ? suggested.fields[place] : nil,
                doubt: doubt?.sentence
            )
        }
        let place = { (field: NumberField) in targets?.first { $0.value == field.name }?.key }
        statuses = place(.state).map {
            Self.statuses(at: $0, in: records, header, knowsHolds: List.self == InventoryList.self)
        }
        lineTypes = place(.type).map { place in
            Self.values(at: place, in: records[...]).filter { !$0.isEmpty }
                .map { Value(value: $0, recognized: LineType(listed: $0)?.rawValue) }
        }
    }

    private static func statuses(at place: Int, in records: [CSVRecord], _ header: CSVHeader, knowsHolds: Bool)
        -> [Value]
    {
        var places = ColumnPlaces(header)
        let column = try? StatusColumn(&places, otherNames: [], knowsHolds: knowsHolds, mapping: ColumnMapping())
        return values(at: place, in: records[...]).map { value in
            let row = records.first { place < $0.fields.count && $0.fields[place] == value }
            return Value(value: value, recognized: row.flatMap { column?.state(at: place, in: $0, places) }?.name)
        }
    }

    /// The different values of a column, in the order in which they first appear.
    private static func values(at place: Int, in records: ArraySlice<CSVRecord>) -> [String] {
        let values = records.compactMap { place < $0.fields.count ? String($0.fields[place].prefix(100)) : nil }
        return Array(values.uniqued { $0.listKey }.prefix(limit))
    }
}
