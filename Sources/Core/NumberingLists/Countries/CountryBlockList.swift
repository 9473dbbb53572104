import Formats
import Numbering

/// A list of blocks outside +1: a regulator's, as its country's plan describes it, or one with the registry's columns.
package struct CountryBlockList: NumberingList {
    /// The registry's own columns. Only the first is required.
    package static let ownColumns = ["block", "ocn", "holder", "availability", "routingNumber", "holderID"]
    package static let columnNames = Set(ownColumns.map(\.listKey))

    /// Regulators leave the quotation marks in company names unescaped.
    package static var allowsBareQuotes: Bool { true }

    package let places: ColumnPlaces
    package var survey: ColumnSurvey?
    private let plan: NumberingPlan
    private let otherPlans: [NumberingPlan]
    /// The regulator's layout, or `nil` for the registry's own.
    private let layout: BlockListLayout?
    private let columns: [String?: Int]
    private var hasBareCode: Bool = false

    package static func vocabulary(_ mapping: ColumnMapping) -> TableVocabulary {
        TableVocabulary(layouts(mapping).map { ($0.shape, $0.headings) }, others: ownColumns + mapping.columns.keys)
    }

    private static func layouts(_ mapping: ColumnMapping) -> [BlockListLayout] {
        mapping.plan.blockLists.enumerated().filter { mapping.layout == nil || mapping.layout == $0.offset + 1 }.map(
            \.element
        )
    }

    package init(_ header: CSVHeader, mapping: ColumnMapping) throws(FieldError) {
        let plan = mapping.plan
        guard !plan.has(.builtIn) else { throw FieldError(field: "country", value: "", rule: "is required") }
        let layouts = Self.layouts(mapping)
        let targets = Set(layouts.flatMap(\.headings) + Self.ownColumns).sorted()
        var places = try ColumnPlaces(header, mapping: mapping, targets: targets)
        let own = Self.ownColumns.filter { !places.find([$0.listKey]).isEmpty }
        let closest =
            layouts.first { $0.shape.columns?.map(\.listKey) == header.columns.map(\.listKey) }
            ?? places.closest(of: layouts, headings: \.headings)
        let fits = closest?.headings.allSatisfy { !places.find([$0.listKey]).isEmpty } ?? false
        // A status that no layout explains could mean that the named carrier does not hold the block.
        let isOwn =
            own.first == "block" && own.count > 1 && (own.contains("availability") || places.find(["status"]).isEmpty)
        layout = own.starts(with: Self.ownColumns.dropLast()) || isOwn && !fits ? nil : closest
        guard layout != nil || isOwn else {
            let rule =
                "is missing: the plan of \(plan.country) has no blockLists, so the columns must be block, holder and availability"
            throw FieldError(field: "a column", value: "", rule: rule)
        }
        columns = try places.take(headings: layout?.headings ?? own)
        (self.places, self.plan, otherPlans) = (places, plan, mapping.otherPlans)
        let hasStatus = layout.map { $0.shape.status ?? $0.holder != $0.holder } ?? own.contains("availability")
        survey = ColumnSurvey(ofBlocks: places, hasStatus: hasStatus, mapping, heldBlock: heldBlock)
    }

    private var heldBlock: @Sendable (CSVRecord) -> BlockCells.Row? {
        { record in
            guard case .entry(let block) = read(record), let holder = block.holderName ?? block.ocn?.description else {
                return nil
            }
            return BlockCells.Row(block.prefix, holder: WrittenCode.plain(holder))
        }
    }

    /// If most rows start with the country code, that is probably what it is, but an area code can start like it.
    package mutating func learn(from records: [CSVRecord]) throws(FieldError) {
        let starts: [String] = records.filter(places.fits).map { row($0)?.start ?? "" }
        let rows: [CSVRecord] = zip(records.filter(places.fits), starts).filter { $1.hasPrefix("\(plan.code)") }.map(
            \.0
        )
        guard !rows.isEmpty, 2 * rows.count >= starts.count(where: { !$0.isEmpty }) else { return }
        var other: CountryBlockList = self
        other.hasBareCode = true
        let readings = rows.prefix(200).map { (try? entry($0)?.prefix, try? other.entry($0)?.prefix) }.filter {
            $0 != $1
        }
        // Few numbers have more than 13 digits, but a number with its country code twice often has.
        let rank = { [plan] (block: BlockPrefix?) -> Int in
            (block?.numbers.lowerBound).map { 2 * plan.likelihood(of: $0) - ($0.digitCount > 13 ? 1 : 0) } ?? 0
        }
        let gain: Int = readings.reduce(0) { $0 + rank($1.1) - rank($1.0) }
        if gain == 0, case (let one?, let two?)? = readings.first(where: { $0 != nil && $1 != nil }) {
            let rule: String =
                "start with \(plan.code), so a block could be \(two.written) or \(one.written): write a plus sign and the country code before each"
            throw FieldError(field: "the rows", value: "", rule: rule)
        }
        hasBareCode = gain > 0
        let reading = heldBlock
        survey?.heldBlock = reading
    }

    /// Whether an unfamiliar list has no status column, so that a status may stand in place of a holder.
    package var mayHideStatus: Bool {
        layout != nil && layout?.shape.status == nil && PublishedHeadings.harmless(in: places.header).isEmpty
    }

    package func entry(_ record: CSVRecord) throws(FieldError) -> ListedBlock? {
        guard let row = row(record) else { return try ownEntry(record) }
        return try row.block()
    }

    package var subjectColumns: [Int] {
        let headings: [String?] = layout.map { $0.prefix + [$0.first, $0.last, $0.range, $0.size] } ?? ["block"]
        return Set(headings.compactMap { columns[$0] }).sorted()
    }

    package func subject(of record: CSVRecord, _: NumberReader) -> RowSubject? { try? entry(record)?.prefix.subject }

    private func row(_ record: CSVRecord) -> RegulatorRow? {
        layout.map {
            RegulatorRow(
                record: record,
                layout: $0,
                places: places,
                columns: columns,
                plan: plan,
                otherPlans: otherPlans,
                hasBareCode: hasBareCode
            )
        }
    }

    /// Returns a row for each prefix of a cell such as `571(1-4)`, or `nil` if the row is about one block.
    package func parts(of record: CSVRecord) -> [CSVRecord]? {
        guard let layout, layout.first == nil, let place = columns[layout.range ?? layout.prefix.last],
            places.fits(record)
        else { return nil }
        return PrefixAlternatives.prefixes(in: places.text(place, record))?.map { prefix in
            var part = record
            part.fields[place] = prefix
            return part
        }
    }

    private func problem(_ heading: String?, _ record: CSVRecord, _ rule: String) -> FieldError {
        places.problem(columns[heading] ?? 0, record, rule)
    }

    // MARK: - The registry's columns

    private func ownEntry(_ record: CSVRecord) throws(FieldError) -> ListedBlock {
        let cell = { (heading: String) in places.text(columns[heading], record) }
        guard let prefix = BlockPrefix(written: places.word(columns["block"], record)), prefix.isRange else {
            throw problem("block", record, "must be a block with its country code, such as +44 20 7946 0xxx")
        }
        var block = ListedBlock(prefix)
        block.ocn = OCN(written: cell("ocn"))
        guard block.ocn != nil || cell("ocn").isEmpty else { throw problem("ocn", record, OCN.rule(for: cell("ocn"))) }
        if block.ocn == nil, !cell("holder").isEmpty { block.holderName = cell("holder") }
        if !cell("holderID").listKey.isEmpty { block.holderID = cell("holderID") }
        guard
            let availability = cell("availability").isEmpty
                ? .open : BlockAvailability(rawValue: cell("availability").lowercased()),
            availability == .open || block.isHeld == (availability == .closed)
        else { throw problem("availability", record, "must be open, closed (with a holder) or withheld (without one)") }
        block.availability = availability
        block.routingNumber = try places.routingNumber(
            columns["routingNumber"],
            record,
            in: otherPlans.first { $0.code == prefix.numbers.lowerBound.callingCode } ?? plan
        )
        return block
    }
}
