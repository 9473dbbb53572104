import Formats
import Numbering

/// The columns in which a port-in's list gives each row's account at the losing carrier, and its date.
///
/// An error never quotes a cell, which could be a PIN in the wrong column.
struct PortRowColumns {
    enum Column: String, CaseIterable {
        case account = "account_number"
        case name = "account_name"
        case postalCode = "billing_zip"
        case due = "port_date"

        fileprivate var headings: [String] {
            let words =
                switch self {
                case .account:
                    """
                    accountnumber accountno accountnum accountid account acctnumber acctno acct billingaccount \
                    billingaccountnumber ban customernumber customerno
                    """
                case .name:
                    """
                    accountname nameonaccount nameontheaccount accountholder billingname customername subscribername \
                    endusername businessname
                    """
                case .postalCode: "billingzip billingzipcode billingpostalcode billingpostcode"
                case .due:
                    """
                    portdate portingdate duedate dueat focdate requestedfocdate requestedportdate requestedduedate \
                    desiredportdate desiredduedate ddd cutoverdate
                    """
                }
            return CellWords.list(words)
        }

        /// Headings that can as well describe each line's user or site.
        fileprivate var looseHeadings: [String] {
            switch self {
            case .name: ["name", "company", "companyname"]
            case .postalCode: ["zip", "zipcode", "postalcode", "postcode"]
            case .account, .due: []
            }
        }
    }

    private static let earliestWords: Set<String> = ["asap", "earliest"]
    private static let headingsOfPortDownloads: Set<String> = ["foc_date", "name_on_account"]

    private var columns: [Column: Int] = [:]
    private let places: ColumnPlaces
    private let mapping: ColumnMapping
    private var dates: InventoryTime = InventoryTime()

    /// The names that a column can be mapped to.
    static func targets(_ mapping: ColumnMapping) -> [String] {
        if case .portIn = mapping.listUse { Column.allCases.map(\.rawValue) } else { [] }
    }

    /// The normalized headings that count in a table. In one of our downloads, only added columns do, because the others
    /// describe its author's customers and past ports.
    static func headings(in table: CSVHeader, _ mapping: ColumnMapping) -> [Column: Set<String>] {
        guard case .portIn = mapping.listUse else { return [:] }
        let isExport = OwnHeadings.isExport(table, mapping)
        let mapped: [Int: String] = mapping.fields(in: table)
        let added = table.columns.enumerated().filter { place, name in
            mapped[place] == nil && !(isExport && (OwnHeadings.has(name) || headingsOfPortDownloads.contains(name)))
        }
        let names = Set(added.map(\.element.listKey) + mapped.values)
        var found: [Column: Set<String>] = [:]
        for column in Column.allCases {
            var own = names.intersection(column.headings)
            if own.isEmpty, !found.isEmpty { own = names.intersection(column.looseHeadings) }
            if !own.isEmpty { found[column] = own }
        }
        return found
    }

    /// Finds the columns and marks them as used. Returns `nil` if there are none.
    init?(_ places: inout ColumnPlaces, _ records: [CSVRecord], _ mapping: ColumnMapping) throws(FieldError) {
        (self.places, self.mapping) = (places, mapping)
        let headings = Self.headings(in: places.header, mapping)
        for column in Column.allCases {
            guard let names = headings[column] else { continue }
            columns[column] =
                names.isSubset(of: column.looseHeadings)
                ? places.find(names).first { isSameInEachAccount($0, records) }.map { places.use($0) }
                : try places.take(names)
        }
        guard !columns.isEmpty else { return nil }
        let written = records.compactMap { cell(columns[.due], $0) }.map(Self.withCentury)
        dates.learn(from: written)
    }

    /// Returns the numbers of each different row, in the list's order.
    func rows(in table: [NumberRows.Row]) throws(NumberTexts.Problem) -> [RoutedNumbers.Row] {
        var (rows, positions): ([RoutedNumbers.Row], [PortRow: Int]) = ([], [:])
        for entry in table {
            let row: PortRow
            do throws(FieldError) { row = try read(entry) } catch { throw .invalid(error, line: entry.record.line) }
            let position = positions[row] ?? rows.count
            if position == rows.count { rows.append(([], row)) }
            positions[row] = position
            rows[position].numbers.append(entry.text)
        }
        // A sheet often has a date only on the first of several rows, and the others would port too soon.
        if mapping.listUse == .portIn(due: nil), rows.contains(where: { $0.row.due != nil }),
            let blank = table.first(where: { cell(columns[.due], $0.record) == nil })?.record
        {
            let rule = "is blank, although other rows have a date: fill it in, or write ASAP for the earliest date"
            throw .invalid(problem(.due, rule), line: blank.line)
        }
        return rows
    }

    private func read(_ entry: NumberRows.Row) throws(FieldError) -> PortRow {
        var texts: [Column: String] = [:]
        for column in Column.allCases {
            guard let place = columns[column], let text = cell(place, entry.record) else { continue }
            do throws(FieldError) {
                // These refuse a cell that a spreadsheet has damaged, and a ditto mark.
                _ = try places.text(of: .reference, place, entry.record)
                _ = try places.text(of: .customer, place, entry.record)
            } catch {
                throw problem(column, error.rule)
            }
            texts[column] = text
        }
        if let code = texts[.postalCode], let padded = SpreadsheetDigits.padded(code, as: .locationZIP),
            mapping.reader.plan(of: entry.text)?.has(.places) == true
        {
            texts[.postalCode] = padded
        }
        let due = try texts[.due].flatMap(date)
        do throws(FieldError) {
            let details = try PortDetails(
                name: texts[.name],
                accountNumber: texts[.account],
                postalCode: texts[.postalCode]
            )
            return try PortRow(details: details, due: due)
        } catch {
            let fields: [String: Column] = ["name": .name, "accountNumber": .account, "postalCode": .postalCode]
            throw problem(fields[error.field] ?? .due, error.rule)
        }
    }

    private func date(_ cell: String) throws(FieldError) -> String? {
        guard !Self.earliestWords.contains(cell.listKey) else { return nil }
        guard let text = dates.standard(Self.withCentury(cell)) else {
            throw problem(.due, "could have the day or the month first: write it like 2027-03-15")
        }
        // Spreadsheets add midnight to a bare day.
        return text.dropFirst(11).allSatisfy { "0:.".contains($0) } ? String(text.prefix(10)) : text
    }

    private static func withCentury(_ cell: String) -> String {
        InventoryTime.withCentury(cell).map { $0 + cell.drop { $0 != " " } } ?? cell
    }

    private func isSameInEachAccount(_ place: Int, _ records: [CSVRecord]) -> Bool {
        Dictionary(grouping: records) { cell(columns[.account] ?? columns[.name], $0) }.values.allSatisfy { account in
            Set(account.compactMap { cell(place, $0)?.listKey }).count <= 1
        }
    }

    private func cell(_ place: Int?, _ record: CSVRecord) -> String? {
        guard let place, place < record.fields.count else { return nil }
        return CustomerColumns.filled(places.text(place, record))
    }

    private func problem(_ column: Column, _ rule: String) -> FieldError {
        FieldError(field: columns[column].map(places.name) ?? column.rawValue, value: "", rule: rule)
    }
}
