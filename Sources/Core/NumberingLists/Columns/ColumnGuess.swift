import Formats
import Numbering

/// Finds out from a table's first rows what its headings leave open. A guess never overrides the user's mapping.
struct ColumnGuess {
    /// The field for each column that was guessed.
    private(set) var fields: [Int: String] = [:]

    private let header: CSVHeader
    private let names: [String]
    private let rows: ArraySlice<CSVRecord>
    private var given: ColumnMapping
    private let chosen: [Int: String]

    /// The user's mapping together with the guesses.
    var mapping: ColumnMapping {
        var mapping = given.adding(guesses: fields.map { (names[$0.key], $0.value.listKey) })
        mapping.unread.subtract(fields.keys)
        return mapping
    }

    /// Makes the guesses on which heading and cells agree, which are safe even if nobody reviews them.
    init<List: NumberingList>(_ header: CSVHeader, _ records: [CSVRecord], _ given: ColumnMapping, for _: List.Type) {
        (self.header, self.given, chosen) = (header, given, given.fields(in: header))
        names = header.columns.map(\.listKey)
        rows = records.prefix(TableRows.sampleSize)
        guard List.isAboutNumbers else { return }
        if let place = numberColumn() { fields[place] = NumberField.number.name }
        // Next to a city, `State` is part of the address.
        if names.contains(where: { $0 == "city" || $0 == "ratecenter" }),
            let place = open.first(where: isAddressState)
        {
            fields[place] = ColumnMapping.ignore
        }
        if List.self == NumberList.self { self.given.unread = falseStatuses().union(ownCompany()) }
    }

    private func isAddressState(_ place: Int) -> Bool {
        names[place] == StatusColumn.ownName && cells(place).hasRegions
            && cells(place).values.allSatisfy { given.state(for: $0) == nil }
    }

    /// Returns the columns that are headed like the status, except the one to read. An import needs no status, so
    /// another system's heading counts only above a state that we know.
    private func falseStatuses() -> Set<Int> {
        let own = open.filter { names[$0] == StatusColumn.ownName }
        let named =
            own
            + open.filter { StatusColumn.otherNames.contains(names[$0]) }.sorted { names[$0].count > names[$1].count }
            + open.filter { StatusColumn.billingNames.contains(names[$0]) }
        let known = named.first { cells($0).values.contains { InventoryState(given.state(for: $0) ?? $0) != nil } }
        let read = known ?? own.first { !isAddressState($0) }
        return Set(named.filter { names[$0] != read.map { names[$0] } })
    }

    /// One company above several accounts is more likely the carrier or a reseller than their customer.
    private func ownCompany() -> [Int] {
        guard open.contains(where: { CustomerColumns.isAccount(names[$0]) && cells($0).words.count > 1 }) else {
            return []
        }
        return open.filter { CustomerColumns.companyHeadings.contains(names[$0]) && !cells($0).isMixed }
    }

    /// Adds the guesses that a user has to review before anything is imported.
    mutating func addSuggestions<List: MappableList>(for _: List.Type) {
        if (try? List(header, mapping: mapping)) == nil, !names.contains(where: NumberColumns.numberNames.contains) {
            let places = open.filter { place in
                !NumberHeading.isUnrelated(names[place]) && !List.columnNames.contains(names[place])
                    && isMostly(place, isTelephoneNumber)
            }
            if places.count == 1, !hasNumberColumn { fields[places[0]] = NumberField.number.name }
        }
        var used = (try? List(header, mapping: mapping))?.targets ?? [:]
        if used.isEmpty { for place in open.prefix(100) { used[place] = List.field(of: header.columns[place]) } }
        let taken = Set(used.values.map(\.listKey)).union(given.columns.values)
        for field in [NumberField.state, .type, .locationZIP, .customer, .cnam, .notes]
        where List.targets.contains(field.name) && !taken.contains(field.name.listKey) {
            let places = open.filter { used[$0] == nil && suits(field, $0) }
            if places.count == 1 { fields[places[0]] = field.name }
        }
    }

    /// The columns that have a name and are neither mapped nor guessed.
    private var open: [Int] {
        names.indices.filter { !names[$0].isEmpty && chosen[$0] == nil && fields[$0] == nil }
    }

    private var hasNumberColumn: Bool { mapping.columns.values.contains { $0 == "number" || $0 == "from" } }

    /// Returns the column of the numbers, if the headings alone would find none, several or the wrong one.
    private func numberColumn() -> Int? {
        guard !hasNumberColumn else { return nil }
        let usual = open.filter { NumberColumns.numberNames.contains(names[$0]) }
        // A PBX's `Number` is often the extension. Any other usual name means what it says.
        var places = usual
        if usual.allSatisfy({ names[$0] == "number" }) {
            places = open.filter { NumberHeading.isLikely(names[$0]) }
            if places.count > 1 { places.removeAll { names[$0] == NumberHeading.destination } }
        }
        guard places != usual || usual.count > 1 else { return nil }
        let found = places.filter { place in
            rows.contains { place < $0.fields.count && isTelephoneNumber($0.fields[place]) }
        }
        guard found.count == 1, found != usual, !NumberColumns.firstNames.contains(names[found[0]]) else { return nil }
        // `Primary Phone` may be a contact's number, next to the numbers under a heading that we don't know.
        let hasRival = open.contains { place in
            place != found[0] && !NumberHeading.isUnrelated(names[place]) && names[place] != NumberHeading.destination
                && isMostly(place, isTelephoneNumber)
        }
        return hasRival ? nil : found[0]
    }

    private func suits(_ field: NumberField, _ place: Int) -> Bool {
        let name = names[place]
        let isValid = { (cell: String) in (try? NumberChanges([field.name: cell], plan: given.plan)) != nil }
        switch field {
        case .state:
            // A guess must not release a number.
            return ColumnHeading(name).status != nil && isMostly(place) { InventoryState($0) != nil }
                && !cells(place).values.contains { InventoryState($0)?.isEnded == true }
        case .type:
            // A PBX says `SIP` about its devices and routes too.
            return !name.hasAny(of: ["tech", "protocol", "calltype"]) && isMostly(place) { LineType(listed: $0) != nil }
        case .locationZIP: return name.hasAny(of: ["zip", "postal", "postcode"]) && isMostly(place, isValid)
        case .customer:
            return !given.addsCustomers && ["client", "clientname", "custname", "customername"].contains(name)
        case .cnam:
            // Next to the name, exports have switches such as `cnam_enabled`.
            return name.hasAny(of: ["cnam", "callername", "calleridname"])
                && isMostly(place) { YesOrNo.read($0) == nil && isValid($0) }
        default: return ["note", "comment", "comments", "remark", "remarks"].contains(name)
        }
    }

    private func cells(_ place: Int) -> ColumnCells { ColumnCells(at: place, in: rows) }

    private func isMostly(_ place: Int, _ test: (String) -> Bool) -> Bool { cells(place).isMostly(test) }

    private func isTelephoneNumber(_ cell: String) -> Bool { CellWords.isTelephoneNumber(cell, in: given.plan) }
}
