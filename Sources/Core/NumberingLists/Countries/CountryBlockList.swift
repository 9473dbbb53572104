import Formats
import Numbering

/// A list of blocks outside +1: a regulator's, as its country's plan describes it, or one with the registry's columns.
package struct CountryBlockList: NumberingList {
    /// The registry's own columns. Only the first is required.
    package static let ownColumns = ["block", "ocn", "holder", "availability", "routingNumber"]
    package static let columnNames = Set(ownColumns.map(\.listKey))

    /// Regulators leave the quotation marks in company names unescaped.
    package static var allowsBareQuotes: Bool { true }

    package let places: ColumnPlaces
    private let plan: NumberingPlan
    private let otherPlans: [NumberingPlan]
    /// The regulator's layout, or `nil` for the registry's own.
    private let layout: BlockListLayout?
    private let columns: [String?: Int]

    package static func vocabulary(_ mapping: ColumnMapping) -> TableVocabulary {
        TableVocabulary(mapping.plan.blockLists.map { ($0.shape, $0.headings) }, others: ownColumns)
    }

    package init(_ header: CSVHeader) throws(FieldError) { try self.init(header, mapping: ColumnMapping()) }

    package init(_ header: CSVHeader, mapping: ColumnMapping) throws(FieldError) {
        let plan = mapping.plan
        guard !plan.has(.builtIn) else { throw FieldError(field: "country", value: "", rule: "is required") }
        var places = ColumnPlaces(header)
        let own = Self.ownColumns.filter { !places.find([$0.listKey]).isEmpty }
        let closest = places.closest(of: plan.blockLists, headings: \.headings)
        let fits = closest?.headings.allSatisfy { !places.find([$0.listKey]).isEmpty } ?? false
        // A status that no layout explains could mean that the named carrier does not hold the block.
        let isOwn =
            own.first == "block" && own.count > 1 && (own.contains("availability") || places.find(["status"]).isEmpty)
        layout = own == Self.ownColumns || isOwn && !fits ? nil : closest
        guard layout != nil || isOwn else {
            let rule =
                "is missing: the plan of \(plan.country) has no blockLists, so the columns must be block, holder and availability"
            throw FieldError(field: "a column", value: "", rule: rule)
        }
        columns = try places.take(headings: layout?.headings ?? own)
        (self.places, self.plan, otherPlans) = (places, plan, mapping.otherPlans)
    }

    package func entry(_ record: CSVRecord) throws(FieldError) -> ListedBlock? {
        guard let layout else { return try ownEntry(record) }
        let status = try layout.shape.status(columns[layout.shape.status], record, places) ?? .held
        guard status != .skip, let prefix = try prefix(record, layout) else { return nil }
        var block = ListedBlock(prefix)
        block.availability = status == .closed ? .closed : status == .withheld ? .withheld : .open
        // A reserved block can name a carrier that does not hold it.
        guard status == .held || status == .closed else { return block }
        block.holderName = places.text(columns[layout.holder], record)
        guard block.holderName != "" else { throw problem(layout.holder, record, "must name the block's holder") }
        return block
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
        guard
            let availability = cell("availability").isEmpty
                ? .open : BlockAvailability(rawValue: cell("availability").lowercased()),
            availability == .open || block.isHeld == (availability == .closed)
        else { throw problem("availability", record, "must be open, closed (with a holder) or withheld (without one)") }
        block.availability = availability
        do {
            try TelephoneNumber.requireCountryCode(inLRN: cell("routingNumber"), for: plan.code)
        } catch {
            throw problem("routingNumber", record, error.rule)
        }
        block.routingNumber = try places.routingNumber(columns["routingNumber"], record)
        return block
    }

    // MARK: - A regulator's columns

    /// Returns a row's numbers, or `nil` for a short number, which has no form in E.164.
    private func prefix(_ record: CSVRecord, _ layout: BlockListLayout) throws(FieldError) -> BlockPrefix? {
        let plan = try territoryPlan(record, layout)
        var start = ""
        for heading in layout.prefix { start += try places.digits(columns[heading], record) }
        start = self.plan.national(start)
        var ends = [
            try places.digits(columns[layout.first], record),
            try places.digits(columns[layout.last ?? layout.first], record),
        ]
        let wrong = {
            problem(
                layout.first ?? layout.prefix[0],
                record,
                "does not make a range of up to \(BlockPrefix.maximumSize) numbers under +\(plan.code)"
            )
        }
        guard layout.first == nil || !ends.contains(""), layout.prefix.isEmpty == start.isEmpty else { throw wrong() }
        if layout.prefix.isEmpty {
            ends = ends.map(self.plan.national)
        } else {
            // A spreadsheet drops the leading zeros of the first and last digits.
            let length = try length(record, layout, start, plan) - start.count
            guard ends.allSatisfy({ $0.count <= length }) else { throw wrong() }
            ends = zip(ends, ["0", layout.first == nil ? "9" : "0"]).map {
                start + String(repeating: $1, count: length - $0.count) + $0
            }
        }
        guard let first = Self.number(ends[0], plan), var last = Self.number(ends[1], plan) else { throw wrong() }
        if first == last, layout.size == nil, ends[0].count <= 6, plan.kind(of: first) == nil { return nil }
        if layout.size != nil {
            guard let size = Int(try places.digits(columns[layout.size], record)),
                let end = first.advanced(by: size - 1)
            else { throw wrong() }
            last = end
        }
        guard let block = BlockPrefix(from: first, through: last) else { throw wrong() }
        return block
    }

    /// Reads the digits as a national number, unless they are valid only as a number with its country code.
    private static func number(_ digits: String, _ plan: NumberingPlan) -> TelephoneNumber? {
        let national = TelephoneNumber(digits: "\(plan.code)" + digits)
        guard national.flatMap(plan.kind) == nil, let whole = TelephoneNumber(digits: digits),
            whole.callingCode == plan.code,
            plan.kind(of: whole) != nil
        else { return national }
        return whole
    }

    private func territoryPlan(_ record: CSVRecord, _ layout: BlockListLayout) throws(FieldError) -> NumberingPlan {
        guard layout.territory != nil else { return plan }
        guard let code = layout.codes[places.text(columns[layout.territory], record).listKey] else {
            throw problem(layout.territory, record, "must be one of the territories in the plan of \(plan.country)")
        }
        guard let found = code == plan.code ? plan : otherPlans.first(where: { $0.code == code }) else {
            throw problem(
                layout.territory,
                record,
                "is under +\(code), which has no numbering plan; add that country first"
            )
        }
        return found
    }

    /// Returns the count of digits after the country code, from a cell such as `10 digit numbers` or `4+6`, or else
    /// from the plan.
    private func length(_ record: CSVRecord, _ layout: BlockListLayout, _ start: String, _ plan: NumberingPlan)
        throws(FieldError) -> Int
    {
        let cell = places.word(columns[layout.digits], record)
        guard !cell.isEmpty else {
            let lengths = TelephoneNumber(digits: "\(plan.code)" + start).map(plan.lengths) ?? []
            guard lengths.count == 1 else {
                throw problem(
                    layout.prefix[0],
                    record,
                    lengths.isEmpty
                        ? "is in no range of the plan" : "has several lengths in the plan, and the row gives none"
                )
            }
            return lengths[0]
        }
        let terms = cell.split(separator: "+").map { $0.split { !$0.isNumber }.compactMap { UInt8($0) } }
        guard terms.allSatisfy({ $0.count == 1 }) else {
            throw problem(layout.digits, record, "must be one length, such as 10 or 4+6")
        }
        return terms.reduce(0) { $0 + Int($1[0]) }
    }
}

extension ListedBlock {
    /// The block as a row in the order of `CountryBlockList.ownColumns`.
    package var fields: [String] {
        [
            prefix.description, ocn?.description ?? "", holderName ?? "", availability.rawValue,
            routingNumber?.description ?? "",
        ]
    }
}
