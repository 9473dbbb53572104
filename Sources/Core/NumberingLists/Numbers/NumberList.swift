import Formats
import Numbering

/// A list of telephone numbers in which each column is a number field. The `number` column is required.
public struct NumberList: MappableList {
    /// A row's field values as text, in table order. Only the fields that hold codes have been normalized.
    public struct Entry: Hashable, Sendable {
        public var values: [Value]
        /// The cells of custom fields, by key.
        package var custom: [String: String] = [:]
        package var customer: CustomerCells
        /// When the row's service ended or will end.
        package var disconnectedAt: Timestamp?

        /// The number as it is written in the table.
        public var number: String { values.first { $0.field == .number }?.text ?? "" }
    }

    public struct Value: Hashable, Sendable {
        package var field: NumberField
        public var text: String
    }

    public static let columnNames = Set(NumberField.allCases.flatMap(names)).union(NumberColumns.columnNames)

    /// Aliases that inventory systems use for the fields.
    private static let otherNames: [NumberField: Set<String>] = [
        .number: ["telephonenumber", "phonenumber", "telephone", "phone", "tn", "did", "ddi", "msisdn", "e164"],
        .ocn: ["operatingcompanynumber", "companycode"],
        .cnam: ["callername", "calleridname"],
        .locationZIP: ["zip", "zipcode", "postalcode", "postcode"],
        .routingNumber: ["lrn", "locationroutingnumber"],
    ]

    static func names(_ field: NumberField) -> Set<String> {
        (otherNames[field] ?? field.plain?.headings ?? []).union([field.name.listKey])
    }

    public let places: ColumnPlaces
    /// The fields present in the table, in table order, excluding secrets.
    package let fields: [NumberField]
    private let columns: [Int]
    private let numbers: NumberColumns
    private let status: StatusColumn
    private let custom: CustomColumns
    private let customer: CustomerColumns
    private var disconnect: DisconnectDateColumn?
    private var endDates: [DisconnectDateColumn] = []
    /// Whether a blank status says nothing about the number, as opposed to being one that the user has to map.
    private var allowsBlankStatus: Bool
    public var survey: ColumnSurvey?
    public var numberColumns: NumberColumns? { numbers }
    /// The names of the table's columns that contain secrets, which are never imported.
    public let secretColumns: [String]
    public var unusedColumns: [String] { places.unused + secretColumns }

    public static let targets =
        NumberColumns.targets
        + NumberField.allCases.filter {
            $0 == .ocn || $0 == .state || ($0.editors != .registry && $0.access != .secret)
        }
        .map(\.name) + [DisconnectDateColumn.target]

    public var targets: [Int: String] {
        var targets: [Int: String] = numbers.targets
        for (place, field) in zip(columns, fields) where field != .number { targets[place] = field.name }
        if let disconnect { targets[disconnect.place] = DisconnectDateColumn.target }
        return targets.merging(custom.targets) { $1 }.merging(customer.targets) { $1 }
    }

    package init(_ header: CSVHeader, mapping: ColumnMapping) throws(FieldError) {
        var places = try ColumnPlaces(header, mapping: mapping, targets: Self.targets)
        guard let numbers = try NumberColumns(&places, mapping) else { throw NumberColumnList.noColumn }
        self.numbers = numbers
        // A custom field can have the same column.
        customer = try CustomerColumns(places, mapping)
        custom = try CustomColumns(&places, mapping)
        var found: [(field: NumberField, column: Int)] = [(.number, numbers.first)]
        status = try StatusColumn(
            &places,
            otherNames: StatusColumn.otherNames.union(StatusColumn.billingNames),
            knowsHolds: false,
            mapping: mapping
        )
        allowsBlankStatus = status.allowsEmpty(places)
        disconnect = try DisconnectDateColumn(&places)
        if let place = status.place { found.append((.state, place)) }
        var secrets: [String] = []
        for field in NumberField.allCases where field != .number && field != .state {
            guard let column = try places.take(Self.names(field)) else { continue }
            if field.access == .secret { secrets.append(places.name(column)) } else { found.append((field, column)) }
        }
        for place in customer.targets.keys { _ = places.use(place) }
        found.sort { $0.column < $1.column }
        fields = found.map(\.field)
        columns = found.map(\.column)
        secretColumns = secrets
        self.places = places
        if status.place != nil, disconnect == nil {
            endDates = DisconnectDateColumn.candidates(in: places)
        }
        survey = ColumnSurvey(.numberImport, places, mapping, numbers: numbers, targets: targets) {
            [status, disconnect, places] in
            !status.isOutOfService($0, places) && disconnect?.hasDate(in: $0, places) != true
        }
        survey?.compare(with: status)
    }

    package mutating func learn(from records: [CSVRecord]) {
        disconnect?.learn(from: records)
        for index in endDates.indices { endDates[index].learn(from: records) }
        guard !allowsBlankStatus, let place = status.place, !places.isMapped(place) else { return }
        // Below `Suspended`, a blank cell may mean the same again.
        allowsBlankStatus = !records.contains { status.isOutOfService($0, places) }
    }

    package func entry(_ record: CSVRecord) throws(FieldError) -> Entry? {
        guard !numbers.hasNoNumber(record, places) else { return nil }
        let state = try state(record)
        if case .notHeld? = state { return nil }
        var values: [Value] = []
        values.reserveCapacity(fields.count)
        for (field, column) in zip(fields, columns) {
            let text =
                field == .number ? try numbers.text(in: record, places) : try places.text(of: field, column, record)
            values.append(Value(field: field, text: field == .state ? state?.name ?? "" : text))
        }
        return Entry(
            values: values,
            custom: try custom.texts(in: record, places),
            customer: try customer.cells(in: record, places, own: values.first { $0.field == .customer }?.text),
            disconnectedAt: try disconnect?.time(in: record, places)
                ?? (state?.isEnded == true ? endDates.compactMap { $0.likelyTime(in: record, places) }.max() : nil)
        )
    }

    /// The text of a row's number, even if another cell is wrong. A row that is skipped has none.
    func numberText(in record: CSVRecord) -> String? {
        if record.problem == nil, places.fits(record) {
            guard !numbers.hasNoNumber(record, places) else { return nil }
            if case .notHeld? = try? state(record) { return nil }
        }
        return numbers.writtenText(in: record, places).flatMap { try? numbers.international($0, in: record, places) }
    }

    /// The columns that say who a row's customer is.
    var customerPlaces: [Int] { customer.targets.keys + zip(columns, fields).filter { $1 == .customer }.map(\.0) }

    /// Returns `nil` if the row says nothing about its state.
    private func state(_ record: CSVRecord) throws(FieldError) -> InventoryState? {
        guard let place = status.place else { return nil }
        if let state = status.state(at: place, in: record, places) { return state }
        guard places.word(place, record).isEmpty else {
            throw places.problem(place, record, "is not recognized; map it to a state or to skip")
        }
        guard allowsBlankStatus else {
            throw places.problem(place, record, "is empty; map the empty value to a state or to skip")
        }
        return nil
    }
}
