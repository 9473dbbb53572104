import Algorithms
import Formats
import Numbering

/// Maps a list's columns to their indexes in a table, and tracks which columns are used.
public struct ColumnPlaces: Hashable, Sendable {
    package let header: CSVHeader
    /// The column names, normalized by `listKey`. A mapped column has the name of its field.
    private let names: [String]
    private let mapped: Set<Int>
    private var lineTypes: [String: String] = [:]
    private var unread: Set<Int> = []
    private var used: Set<Int> = []
    /// The used columns that another field can still take.
    private var shared: Set<Int> = []
    /// The index of the last used column, or -1 if none is used.
    private var last = -1
    /// Whether the list is Kazoo's. Its words are ambiguous elsewhere: `Ported In` is often a date.
    private(set) var isKazoo = false

    /// Kazoo's headings, each with the usual headings of its field, which take precedence.
    private static let kazooNames = [
        "portedin": ["ported", "isported", "isportedin"], "cnamoutbound": ["cnam", "callername", "calleridname"],
    ]

    init(_ header: CSVHeader) {
        self.header = header
        names = header.columns.map(\.listKey)
        mapped = []
    }

    /// Applies a mapping. `targets` are the names of the fields that a column can be mapped to.
    init(_ header: CSVHeader, mapping: ColumnMapping, targets: [String]) throws(FieldError) {
        let written = header.columns.map(\.listKey)
        let fields: [Int: String] = mapping.fields(in: header)
        for (name, field) in mapping.columns.sorted(by: <) {
            guard written.contains(name) || written.indices.contains(where: { "\($0 + 1)" == name }) else {
                throw FieldError(field: name, value: "", rule: "is mapped, but the header row has no such column")
            }
            let targets = targets + mapping.customFields.active.map(\.name)
            guard
                field == ColumnMapping.ignore
                    || (targets + mapping.moreTargets).contains(where: { $0.listKey == field })
            else {
                let isAboutCustomers = CustomerColumns.Column.allCases.contains { $0.rawValue.listKey == field }
                let rule =
                    isAboutCustomers
                    ? "can describe a customer only in an import that adds customers"
                    : "must be mapped to ignore or to one of " + targets.joined(separator: ", ")
                throw FieldError(field: name, value: field, rule: rule)
            }
        }
        self.header = header
        let isKazoo = written.contains("e164") && written.contains("cnamoutbound")
        self.isKazoo = isKazoo
        let taken = Set(written.enumerated().map { fields[$0] ?? $1 })
        let known = isKazoo ? Self.kazooNames.filter { taken.isDisjoint(with: $0.value) }.mapValues { $0[0] } : [:]
        names = written.enumerated().map { fields[$0] ?? known[$1] ?? $1 }
        mapped = Set(fields.keys)
        (lineTypes, unread) = (mapping.lineTypes, mapping.unread)
    }

    /// The columns that are neither used nor mapped.
    var unmapped: [Int] { names.indices.filter { !used.contains($0) && !mapped.contains($0) && names[$0] != "reason" } }

    /// The names of the ignored columns, except those that the user chose to ignore.
    public var unknown: [String] { unmapped.filter { !names[$0].isEmpty }.map(name) }

    /// How many columns a row needs. An unnamed column at the end is optional.
    func expectedCount(for record: CSVRecord) -> Int {
        record.fields.count > names.count ? names.count : (names.lastIndex { !$0.isEmpty } ?? 0) + 1
    }

    /// The names of the table's columns that the import ignores. The `reason` column is not reported, because this
    /// program adds that column when it writes out rejected rows.
    public var unused: [String] {
        header.columns.indices.filter { !used.contains($0) && !names[$0].isEmpty && names[$0] != "reason" }
            .map { header.columns[$0] }
    }

    /// Finds the unused column that matches one of `candidates` and marks it as used. Returns `nil` if no column
    /// matches.
    ///
    /// - Throws: A `FieldError` if more than one column matches.
    mutating func take(_ candidates: Set<String>, except others: [Int] = []) throws(FieldError) -> Int? {
        let places = find(candidates).filter { !others.contains($0) }
        guard let place = places.first else { return nil }
        guard places.count == 1 else {
            let (first, second) = (header.columns[place], header.columns[places[1]])
            let rule =
                first == second
                ? "must appear only once in the header row"
                : "and \(second) could refer to the same field: keep only the correct column"
            throw FieldError(field: first, value: "", rule: rule)
        }
        return use(place)
    }

    /// Like `take`, but uses the first match instead of rejecting duplicates. Use this method for supplementary
    /// columns.
    mutating func takeFirst(_ candidates: Set<String>) -> Int? {
        find(candidates).first.map { use($0) }
    }

    /// Returns the unused columns that match one of `candidates`, without marking them as used. A column that the user
    /// mapped takes precedence over columns that match by name.
    func find(_ candidates: Set<String>) -> [Int] {
        let places = names.indices.filter {
            candidates.contains(names[$0]) && (!used.contains($0) || shared.contains($0)) && !unread.contains($0)
        }
        return places.contains(where: mapped.contains) ? places.filter(mapped.contains) : places
    }

    mutating func use(_ place: Int) -> Int {
        used.insert(place)
        last = max(last, place)
        return place
    }

    /// Marks a column as used, but leaves it to a custom field of its name too. A short row may lack it.
    mutating func share(_ place: Int) {
        used.insert(place)
        shared.insert(place)
    }

    func isMapped(_ place: Int) -> Bool { mapped.contains(place) }

    /// Returns a column's name in the table, or its position if it has none.
    func name(_ place: Int) -> String { header.columns[place].isEmpty ? "\(place + 1)" : header.columns[place] }

    /// Whether a record has a cell for every column that the import uses, and no data beyond the header's last column.
    /// Shorter rows are allowed, because some reports have one more column in the header than in the rows.
    package func fits(_ record: CSVRecord) -> Bool {
        let count = header.columns.count
        guard record.fields.count > last else { return false }
        return record.fields.count <= count || record.fields[count...].allSatisfy(\.isEmpty)
    }

    /// Like `word`, but for an ignored column, which a short row may lack.
    func wordIfPresent(_ place: Int, _ record: CSVRecord) -> String {
        place < record.fields.count ? word(place, record) : ""
    }

    /// Returns a cell that holds a code or keyword, normalized by `WrittenCode`. The result is empty if the column is
    /// missing.
    func word(_ place: Int?, _ record: CSVRecord) -> String {
        guard let place else { return "" }
        let text: String = text(place, record)
        // Most periods are in amounts and addresses, which are slow to tell from a spreadsheet's 9104.0 or 9.104E+03.
        let mayBeFigure: Bool =
            text.utf8.first ?? 0 <= 0x39 && (text.hasSuffix(".0") || text.utf8.contains { $0 > 0x39 })
        return mayBeFigure || text.utf8.contains { $0 > 0x7E } ? WrittenCode.plain(text) : text
    }

    /// Returns a cell without surrounding whitespace and invisible characters. The result is empty if the column is
    /// missing.
    func text(_ place: Int?, _ record: CSVRecord) -> String {
        guard let place else { return "" }
        let text = record.fields[place]
        let isPlain = { (byte: UInt8?) in byte.map { $0 > 0x20 && $0 < 0x7F } ?? true }
        if isPlain(text.utf8.first), isPlain(text.utf8.last) { return text }
        return String(text.unicodeScalars.trimming(while: Self.isInvisible))
    }

    /// Returns a cell's text for one of a number's fields. Fields that hold codes are normalized.
    func text(of field: NumberField, _ place: Int, _ record: CSVRecord) throws(FieldError) -> String {
        guard
            record.fields[place].utf8.first != UInt8(ascii: "#")
                || !Self.spreadsheetErrors.contains(record.fields[place])
        else {
            throw problem(
                place,
                record,
                "has a formula without a result: open the file in a spreadsheet, and fix and save it"
            )
        }
        switch field {
        case .ocn, .altSPID:
            // Every OCN has four characters and must be in the registry, so restoring its zeros is not a guess.
            let word = word(place, record).uppercased()
            return SpreadsheetDigits.padded(word, as: field) ?? word

        case .reference where SpreadsheetDigits.isScientific(record.fields[place]):
            throw problem(place, record, "was rounded by a spreadsheet: format the column as text and enter it again")
        case .customer where CellWords.isDitto(record.fields[place]):
            throw problem(place, record, "must name the customer in every row, without ditto marks")
        case .type:
            let word = word(place, record)
            let mapped = lineTypes.isEmpty ? nil : lineTypes[word.listKey]
            return mapped ?? LineType(listed: word)?.rawValue ?? word.lowercased()
        case .businessClass, .state:
            return word(place, record).lowercased()
        default:
            return switch field.plain?.type {
            case .code: word(place, record).uppercased()
            case .choice: word(place, record).lowercased()
            default: record.fields[place]
            }
        }
    }

    /// What spreadsheets put into a cell whose formula failed, and what the workbook reader puts into a cell whose
    /// formula was never calculated.
    private static let spreadsheetErrors: Set<String> = [
        "#N/A", "#REF!", "#VALUE!", "#NAME?", "#DIV/0!", "#NUM!", "#NULL!", "#SPILL!", "#UNCALCULATED!",
    ]

    /// Parses an LRN. Returns `nil` if the cell is empty or the column is missing.
    func routingNumber(_ place: Int?, _ record: CSVRecord, in plan: NumberingPlan?) throws(FieldError)
        -> TelephoneNumber?
    {
        guard let place else { return nil }
        let text = word(place, record)
        guard !text.isEmpty else { return nil }
        do throws(FieldError) {
            return try TelephoneNumber(routing: text, in: plan)
        } catch {
            throw problem(place, record, error.rule)
        }
    }

    private static func isInvisible(_ scalar: Unicode.Scalar) -> Bool {
        switch scalar.properties.generalCategory {
        case .control, .format, .spaceSeparator, .lineSeparator, .paragraphSeparator: true
        default: false
        }
    }

    /// Creates the error for a cell that violates `rule`.
    func problem(_ place: Int, _ record: CSVRecord, _ rule: String) -> FieldError {
        FieldError(field: name(place), value: record.fields[place], rule: rule)
    }
}
