import Formats
import Numbering

/// The numbers of a port order, and the routing that their rows give them.
public struct RoutedNumbers: Sendable {
    /// The numbers whose rows have the same routing.
    public struct Group: Sendable {
        public fileprivate(set) var numbers: [String] = []
        /// A blank cell clears the number's own value, so that the number gets the order's.
        package let changes: PortRouting.Changes
        /// The same changes as text.
        package let values: [NumberField: String]
    }

    package typealias Row = (numbers: [String], row: PortRow)

    /// All numbers as they were written, with their ranges expanded. The caller parses them.
    public let texts: [String]
    /// The line of each of the `texts`.
    let lines: [Int]
    /// Empty if the list has no routing column.
    public let groups: [Group]
    /// Empty unless the list is for a port-in, and has columns for accounts or dates.
    package private(set) var portRows: [Row] = []
    /// The headings or positions of the columns that have data but were neither read nor ignored by the user.
    public let unusedColumns: [String]
    /// A sentence that names the column of the numbers, if its heading is unknown.
    public let doubt: String?
    /// One example for each way in which the numbers were read.
    package let examples: [ReadingExamples.Example]

    /// Reads any list that `NumberTexts.read` does. The mapping can also name the routing's fields.
    package init(_ text: String, limit: Int, mapping: ColumnMapping = ColumnMapping()) throws(NumberTexts.Problem) {
        var (rows, reader) = try NumberRows.all(in: text, limit: limit, mapping: mapping.keeping(NumberColumns.targets))
        (texts, lines, doubt) = (rows.map(\.text), rows.map(\.record.line), reader.doubt)
        examples =
            if let table = reader.table { table.examples.all } else { try Self.examples(ofPlain: text, mapping.reader) }
        guard let list = reader.table?.list, !rows.isEmpty else {
            if !texts.isEmpty { try Self.checkPlainList(text) }
            (groups, unusedColumns) = ([], [])
            return
        }
        var columns: RoutingColumns
        do throws(FieldError) {
            columns = try RoutingColumns(list, mapping)
        } catch {
            throw .invalid(error, line: nil)
        }
        // A malformed row is reported as an invalid number, and its cells may be in the wrong columns.
        rows.removeAll { $0.record.problem != nil || !list.places.fits($0.record) }
        groups = columns.fields.isEmpty ? [] : try Self.groups(of: rows, columns)
        let accounts: PortRowColumns?
        do throws(FieldError) {
            accounts = try PortRowColumns(&columns.places, rows.map(\.record), mapping)
        } catch {
            throw .invalid(error, line: nil)
        }
        unusedColumns = columns.unused(in: rows)
        if let accounts { portRows = try accounts.rows(in: rows) }
    }

    private static func groups(of rows: [NumberRows.Row], _ columns: RoutingColumns) throws(NumberTexts.Problem)
        -> [Group]
    {
        var groups: [Group] = []
        var positions: [PortRouting.Changes: Int] = [:]
        var seen: [String: (position: Int, line: Int)] = [:]
        for row in rows {
            let group: Group
            do throws(FieldError) {
                group = try columns.routing(in: row.record, of: row.text)
            } catch {
                throw .invalid(error, line: row.record.line)
            }
            let position = positions[group.changes] ?? groups.count
            if position == groups.count {
                positions[group.changes] = position
                groups.append(group)
            }
            let number = (try? columns.reader.number(row.text))?.description ?? row.text
            if let earlier = seen.updateValue((position, row.record.line), forKey: number),
                earlier.position != position
            {
                let rule = "has a different routing on line \(earlier.line)"
                throw .invalid(FieldError(field: "number", value: row.text, rule: rule), line: row.record.line)
            }
            groups[position].numbers.append(row.text)
        }
        return groups
    }

    private static func examples(ofPlain text: String, _ reader: NumberReader) throws(NumberTexts.Problem)
        -> [ReadingExamples.Example]
    {
        var examples: ReadingExamples = ReadingExamples(columns: [0])
        for (line, cell) in try NumberTexts.cells(ofPlain: text) {
            let record: CSVRecord = CSVRecord(line: line ?? 0, fields: [cell])
            guard examples.lacks(record), case let range = try? NumberRange(cell),
                let number = try? reader.number(range?.first ?? cell)
            else { continue }
            examples.add(record, as: (number, number.description), count: range?.count ?? 1)
        }
        return examples.all
    }

    /// Every number in a plain list is ported, so it must not be a table of LRNs in disguise.
    private static func checkPlainList(_ text: String) throws(NumberTexts.Problem) {
        let rows = NumberTexts.rows(of: text)
        for row in rows.prefix(while: { !$0.cells.contains(where: NumberTexts.isNumber) }) {
            let names = NumberList.names(.routingNumber)
            if let heading = row.cells.first(where: { names.contains($0.listKey) }) {
                throw .invalid(RoutingColumns.notNumbers(heading), line: row.line)
            }
        }
        // Nobody lists a number to port again and again, but many numbers share an LRN.
        let seconds = rows.compactMap { $0.cells.filter(NumberTexts.isNumber).dropFirst().first }
        if seconds.count > 1, 2 * Set(seconds).count <= seconds.count {
            throw .whichColumn(NumberGrid.columns(of: text))
        }
    }
}

/// Where a table has the fields of a port's routing.
struct RoutingColumns {
    private static let targets = PortRouting.Changes.fields.map(\.name) + ["lrn"]
    /// In an import, these headings would overwrite stored values with whatever a PBX exports under them.
    private static let moreNames: [NumberField: Set<String>] = [
        .routingNumber: ["newlrn", "routingprefix"], .reachability: ["sipaddress", "sipaddresses", "sipuri"],
    ]

    /// Whether a port reads the column with this normalized heading as its rows' routing.
    static func reads(_ name: String) -> Bool {
        PortRouting.Changes.fields.contains { NumberList.names($0).union(moreNames[$0] ?? []).contains(name) }
    }

    private(set) var fields: [(field: NumberField, place: Int)] = []
    let reader: NumberReader
    var places: ColumnPlaces
    private let numberPlaces: Set<Int>

    init(_ list: NumberColumnList, _ mapping: ColumnMapping) throws(FieldError) {
        reader = mapping.reader
        numberPlaces = Set((list.numberColumns?.targets ?? [:]).keys)
        for (place, heading) in list.places.header.written.enumerated() where numberPlaces.contains(place) {
            let isLRN = heading.listKey.hasAny(of: Array(NumberList.names(.routingNumber)))
            if isLRN { throw Self.notNumbers(heading) }
        }
        places = try ColumnPlaces(
            list.places.header,
            mapping: mapping,
            targets: NumberColumns.targets + Self.targets + PortRowColumns.targets(mapping)
        )
        for field in PortRouting.Changes.fields {
            let names = NumberList.names(field).union(Self.moreNames[field] ?? [])
            if let place = try places.take(names), !numberPlaces.contains(place) {
                fields.append((field, place))
            }
        }
    }

    static func notNumbers(_ heading: String) -> FieldError {
        FieldError(field: heading, value: "", rule: "has LRNs, not numbers to port; head the numbers' column Number")
    }

    func routing(in record: CSVRecord, of number: String) throws(FieldError) -> RoutedNumbers.Group {
        var values: [NumberField: String] = [:]
        for (field, place) in fields {
            let isBlank = place >= record.fields.count || places.text(place, record).isEmpty
            values[field] = isBlank ? "" : try places.text(of: field, place, record)
        }
        // Two spellings of an LRN are the same routing.
        if let lrn = values[.routingNumber].flatMap({ try? TelephoneNumber(routing: $0, in: reader.plan(of: number)) })
        {
            values[.routingNumber] = lrn.description
        }
        do throws(FieldError) {
            let changes = try PortRouting.Changes(
                routingNumber: values[.routingNumber],
                reachability: values[.reachability],
                cnam: values[.cnam],
                customer: values[.customer]
            )
            return RoutedNumbers.Group(changes: changes, values: values)
        } catch {
            guard let column = fields.first(where: { $0.field.name == error.field }) else { throw error }
            throw places.problem(column.place, record, error.rule)
        }
    }

    func unused(in rows: [NumberRows.Row]) -> [String] {
        places.unmapped.filter { place in
            !numberPlaces.contains(place) && rows.contains { !places.wordIfPresent(place, $0.record).isEmpty }
        }
        .map { excerpt(places.name($0)) }
    }
}
