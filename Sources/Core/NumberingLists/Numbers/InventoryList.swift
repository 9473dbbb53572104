import Formats
import Numbering

/// A number inventory exported from another system, including each number's state, porting status and dates.
///
/// Examples are a billing system's table, an export from a registry like this one, and NPAC's subscription download
/// file, which has no header row.
public struct InventoryList: MappableList {
    /// The inventory's data for one number.
    public struct Entry: Hashable, Sendable {
        /// The number as it is written in the table.
        public var number: String
        /// The carrier that holds the number, or `nil` if the table does not specify it.
        public var ocn: OCN?
        package var entry: InventoryEntry
    }

    /// The columns that describe a number's dates, porting status and locks, by the registry's names for them.
    private enum Column: String, CaseIterable {
        case stateUntil = "state_until"
        case since = "created_at"
        case isPorted = "ported"
        case portedFrom = "ported_from"
        case originalOCN = "original_ocn"
        case locks = "lock"
        case portingType = "lnp_type"
        case downloadReason = "download_reason"

        /// The normalized names that identify the column, starting with the registry's own.
        var names: Set<String> {
            switch self {
            case .stateUntil:
                [
                    "stateuntil", "until", "expires", "expiresat", "expirydate", "expirationdate", "availablefrom",
                    "availableon", "agingend", "aginguntil", "agingenddate", "reserveduntil", "reservationend",
                ]
            case .since:
                [
                    "createdat", "since", "assignedat", "assignedon", "assigneddate", "dateassigned", "activatedat",
                    "activationdate", "activationtime", "activedate", "inservicedate", "inservicesince", "startdate",
                ]
            case .isPorted: ["ported", "isported", "isportedin"]
            case .portedFrom:
                [
                    "portedfrom", "portedinfrom", "losingcarrier", "losingocn", "losingspid", "donor", "donorocn",
                    "previouscarrier", "previousocn", "previousspid", "oldspid",
                ]
            case .originalOCN:
                [
                    "originalocn", "originalcarrier", "originalspid", "nativecarrier", "nativeocn", "codeholder",
                    "codeholderocn", "blockholder", "blockholderocn",
                ]
            case .locks: ["lock", "locks", "locked", "portlock", "portinglock", "portlocked"]
            case .portingType: ["lnptype"]
            case .downloadReason: ["downloadreason"]
            }
        }
    }

    /// Groups of possible names for the OCN column. The most specific names come first, and names that could also refer
    /// to a column of company names come last. The first group that matches is used.
    private static let ocnNames: [Set<String>] = [
        NumberList.names(.ocn), ["spid", "currentspid", "serviceproviderid", "carriercode", "operatorcode"],
        ["carrier", "currentcarrier", "serviceprovider", "operator"],
    ]
    /// Names for the activation date that are used only if the table has none of the usual ones.
    private static let purchaseNames: Set<String> = ["purchasedat", "datecreated"]
    static let referenceNames: [Set<String>] = [
        NumberList.names(.reference),
        [
            "externalid", "externalreference", "accountnumber", "accountid", "billingaccount",
            "customernumber", "customerid", "subscriptionid", "serviceid", "circuitid", "customerreference",
        ],
    ]
    /// The other fields that a carrier can set. Certificates are excluded because each must be verified individually.
    /// Customers are excluded because another system's customer column does not refer to this registry's customer
    /// records.
    private static let otherFields = NumberField.allCases.filter {
        $0.editors != .registry && $0 != .certificate && $0 != .reference && $0 != .customer
    }

    public static let columnNames: Set<String> = {
        var names = NumberColumns.columnNames.union(StatusColumn.otherNames).union([StatusColumn.ownName])
        for group in ocnNames + referenceNames { names.formUnion(group) }
        for column in Column.allCases { names.formUnion(column.names) }
        for field in otherFields { names.formUnion(NumberList.names(field)) }
        return names
    }()

    public static let columnsWithoutHeading: [String]? = NPACLayout.required + NPACLayout.optional
    public static let optionalColumnCount =
        NPACLayout.required.count + NPACLayout.optional.count - NPACLayout.fewestFields

    public static func isRowWithoutHeading(_ fields: [String]) -> Bool { NPACLayout.isRow(fields) }

    public let places: ColumnPlaces
    public var numberColumns: NumberColumns? { numbers }
    private let numbers: NumberColumns
    private let status: StatusColumn
    private let custom: CustomColumns
    private let ocn: Int?
    private let columns: [Column: Int]
    private let fields: [(field: NumberField, column: Int)]
    /// Whether the table has only the columns of an NPAC download file. Numbers that are imported from such a table can
    /// be changed by later NPAC files.
    private let isNPAC: Bool
    private let versionID: Int?
    private var times = InventoryTime()
    private var disconnect: DisconnectDateColumn?
    public var survey: ColumnSurvey?

    public static let targets =
        NumberColumns.targets + ["ocn", StatusColumn.ownName] + Column.allCases.map(\.rawValue) + ["reference"]
        + otherFields.map(\.name) + [DisconnectDateColumn.target]

    private let mapping: ColumnMapping

    public var targets: [Int: String] {
        let named = [
            (ocn, "ocn"), (status.place, StatusColumn.ownName), (disconnect?.place, DisconnectDateColumn.target),
        ]
        var targets = numbers.targets.merging(custom.targets) { $1 }
        for (place, name) in named { if let place { targets[place] = name } }
        for (column, place) in columns { targets[place] = column.rawValue }
        for (field, place) in fields { targets[place] = field.name }
        return targets
    }

    /// Whether nothing in the table says what state its numbers are in, so that all of them are imported as assigned.
    public var lacksStatus: Bool { status.place == nil && columns[.downloadReason] == nil && disconnect == nil }

    package init(_ header: CSVHeader, mapping: ColumnMapping) throws(FieldError) {
        var places = try ColumnPlaces(header, mapping: mapping, targets: Self.targets)
        guard let numbers = try NumberColumns(&places, mapping) else { throw NumberColumnList.noColumn }
        self.numbers = numbers
        custom = try CustomColumns(&places, mapping)
        self.mapping = mapping
        status = try StatusColumn(&places, otherNames: StatusColumn.otherNames, mapping: mapping)
        var ocn: Int?
        for names in Self.ocnNames where ocn == nil { ocn = try places.take(names) }
        self.ocn = ocn
        var columns: [Column: Int] = [:]
        for column in Column.allCases { columns[column] = try places.take(column.names) }
        columns[.since] = columns[.since] ?? places.takeFirst(Self.purchaseNames)
        self.columns = columns
        let reference: Int? = places.takeFirst(Self.referenceNames[0]) ?? places.takeFirst(Self.referenceNames[1])
        var fields: [(field: NumberField, column: Int)] = reference.map { [(.reference, $0)] } ?? []
        for field in Self.otherFields {
            if let column = try places.take(NumberList.names(field)) { fields.append((field, column)) }
        }
        self.fields = fields
        isNPAC =
            Set(columns.keys) == [.since, .portingType, .downloadReason] && status.place == nil
            && fields.map(\.field) == [.routingNumber]
        versionID = isNPAC ? places.takeFirst(["versionid"]) : nil
        disconnect = try DisconnectDateColumn(&places)
        self.places = places
        guard !isNPAC else { return }
        survey = ColumnSurvey(.migration, places, mapping, numbers: numbers, targets: targets) {
            [status, disconnect, places] in
            !status.isOutOfService($0, places) && disconnect?.hasDate(in: $0, places) != true
        }
    }

    package mutating func learn(from records: [CSVRecord]) {
        disconnect?.learn(from: records)
        let columns = [columns[.stateUntil], columns[.since]].compactMap(\.self)
        times.learn(
            from: records.lazy.flatMap { record in
                columns.filter { $0 < record.fields.count }.map { record.fields[$0] }
            }
        )
    }

    package func entry(_ record: CSVRecord) throws(FieldError) -> Entry? {
        if isNPAC { return try npacEntry(record) }
        // NPAC uses download reason 1 for a number that is no longer ported.
        guard word(.downloadReason, record) != "1", !numbers.hasNoNumber(record, places) else { return nil }
        guard case .held(let state, let isPortedIn) = try state(record) else { return nil }
        let isPorted = try isPorted(record)
        let number = try numbers.text(in: record, places)
        return Entry(
            number: number,
            ocn: try carrier(ocn, record),
            entry: InventoryEntry(
                state: state,
                stateUntil: try value(.stateUntil, record, InventoryTime.rule, times.end) ?? nil,
                since: try value(.since, record, InventoryTime.rule, times.read),
                isPorted: isPortedIn || isPorted,
                portedFrom: try carrier(columns[.portedFrom], record),
                originalOCN: try carrier(columns[.originalOCN], record),
                locks: try value(.locks, record, InventoryLocks.rule, InventoryLocks.read),
                changes: try changes(record, plan: mapping.reader.plan(of: number))
            )
        )
    }

    private func npacEntry(_ record: CSVRecord) throws(FieldError) -> Entry {
        let text = try numbers.text(in: record, places)
        guard text.utf8.count != 7 else {
            throw places.problem(
                numbers.first,
                record,
                "must have ten digits; import thousands-blocks as a list of blocks"
            )
        }
        let reasonRule = "must be 0 (new), 1 (deleted) or 2 (modified)"
        let reason = try value(.downloadReason, record, reasonRule, NPACChange.Reason.init) ?? .new
        let since = try value(.since, record, InventoryTime.rule, times.read)
        if since == nil, reason != .deleted, let place = columns[.since] {
            throw places.problem(place, record, InventoryTime.rule)
        }
        return Entry(
            number: text,
            ocn: try carrier(ocn, record),
            entry: InventoryEntry(
                state: reason == .deleted ? .available : .assigned,
                since: since,
                isPorted: true,
                changes: reason == .deleted ? .none : try changes(record, plan: NumberingPlan.builtIn.first),
                npac: NPACChange(reason, versionID: places.word(versionID, record))
            )
        )
    }

    // MARK: - Cells

    /// The spellings of null in database exports.
    private static let nothings: Set<String> = [
        "NULL", "null", "(null)", "\\N", "0000-00-00", "0000-00-00 00:00:00",
    ]

    static func said(_ text: String) -> String? {
        text.isEmpty || nothings.contains(text) ? nil : text
    }

    private func word(_ column: Column, _ record: CSVRecord) -> String? {
        Self.said(places.word(columns[column], record))
    }

    /// Parses a cell with `read`. Returns `nil` if the column is missing or the cell is empty or null.
    private func value<Value>(
        _ column: Column,
        _ record: CSVRecord,
        _ rule: String,
        _ read: (String) -> Value?
    ) throws(FieldError) -> Value? {
        word(column, record) == nil ? nil : try places.value(columns[column], record, rule, read)
    }

    /// A service that has ended leaves its number aging, or free if that was more than a year ago.
    private func state(_ record: CSVRecord) throws(FieldError) -> InventoryState {
        let written = try writtenState(record)
        guard case .held(let state, let isPorted) = written, state == .assigned || state == .suspended,
            let end = try disconnect?.time(in: record, places), end <= mapping.now ?? end
        else { return written }
        if let place = status.place, Self.said(places.word(place, record)) != nil {
            throw places.problem(place, record, "must agree with the row's disconnect date, which has passed")
        }
        return end.adding(milliseconds: 365 * 86_400_000) < mapping.now ?? end
            ? .notHeld : .held(.aging, isPorted: isPorted)
    }

    private func writtenState(_ record: CSVRecord) throws(FieldError) -> InventoryState {
        guard let place = status.place else { return .held(.assigned, isPorted: false) }
        let word = places.word(place, record)
        if let state = status.state(at: place, in: record, places) { return state }
        guard Self.said(word) == nil, status.allowsEmpty(places) else {
            throw places.problem(place, record, InventoryState.rule)
        }
        return .held(.assigned, isPorted: false)
    }

    private func carrier(_ place: Int?, _ record: CSVRecord) throws(FieldError) -> OCN? {
        guard let place, let word = Self.said(places.word(place, record)) else { return nil }
        let written = OCN(written: SpreadsheetDigits.padded(word, as: .ocn) ?? word)
        // Only a column that is headed as OCNs can't mean a national code that looks like one.
        if let written, places.name(place).lowercased().hasSuffix("ocn"), mapping.carriers?.has(written) ?? true {
            return written
        }
        let known = mapping.carriers?.carriers(writtenAs: word, or: written) ?? []
        guard known.count <= 1 else { throw places.problem(place, record, CarrierNames.rule(among: known)) }
        guard let ocn = known.first ?? written else {
            throw places.problem(
                place,
                record,
                OCN.rule(for: word) + (mapping.carriers == nil ? "" : ", or a known carrier's name")
            )
        }
        return ocn
    }

    /// Whether the row marks the number as ported. Any row with an LNP type counts, because NPAC's file lists only
    /// numbers that are routed differently from the rest of their block.
    private func isPorted(_ record: CSVRecord) throws(FieldError) -> Bool {
        let isSaid = try value(.isPorted, record, "must be yes or no", YesOrNo.read) ?? mapping.isPorted
        return isSaid || word(.portingType, record) != nil
    }

    private func changes(_ record: CSVRecord, plan: NumberingPlan?) throws(FieldError) -> NumberChanges {
        var texts = try custom.texts(in: record, places).mapValues { Self.said($0) ?? "" }
        for (field, column) in fields {
            texts[field.name] = Self.said(try places.text(of: field, column, record)) ?? ""
        }
        let changes = try NumberChanges(texts, plan: plan, fields: mapping.customFields)
        if let error = changes.errorOfPlaceholder { throw error }
        return changes
    }
}
