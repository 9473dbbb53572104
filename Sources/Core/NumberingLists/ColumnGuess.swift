import Formats
import Numbering

/// Finds out from a table's first rows what its headings leave open. A guess never overrides the user's mapping.
struct ColumnGuess {
    /// The field for each column that was guessed.
    private(set) var fields: [Int: String] = [:]

    private let header: CSVHeader
    private let names: [String]
    private let rows: ArraySlice<CSVRecord>
    private let given: ColumnMapping

    /// The states and provinces, without `AS`, which is also the industry's status for an assigned number.
    private static let regions = Set(
        """
        AB AK AL AR AZ BC CA CO CT DC DE FL GA GU HI IA ID IL IN KS KY LA MA MB MD ME MI MN MO MP MS MT NB NC ND NE NH \
        NJ NL NM NS NT NU NV NY OH OK ON OR PA PE PR QC RI SC SD SK TN TX UT VA VI VT WA WI WV WY YT
        """.split(separator: " ").map(String.init)
    )

    /// The user's mapping together with the guesses.
    var mapping: ColumnMapping {
        given.adding(guesses: fields.map { (names[$0.key], ColumnPlaces.plainName($0.value)) })
    }

    /// Makes the guesses on which heading and cells agree, which are safe even if nobody reviews them.
    init<List: NumberingList>(_ header: CSVHeader, _ records: [CSVRecord], _ given: ColumnMapping, for _: List.Type) {
        (self.header, self.given) = (header, given)
        names = header.columns.map(ColumnPlaces.plainName)
        rows = records.prefix(NumberGrid.sampleSize)
        guard List.isAboutNumbers else { return }
        if let place = numberColumn() { fields[place] = NumberField.number.name }
        // Next to a city, `State` is part of the address.
        if names.contains(where: { $0 == "city" || $0 == "ratecenter" }),
            let place = open.first(where: { names[$0] == StatusColumn.ownName }), !cells(place).isEmpty,
            cells(place).allSatisfy({ Self.regions.contains($0.uppercased()) && given.state(for: $0) == nil })
        {
            fields[place] = ColumnMapping.ignore
        }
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
        let taken = Set(used.values.map(ColumnPlaces.plainName)).union(given.columns.values)
        for field in [NumberField.state, .type, .locationZIP, .customer, .cnam, .notes]
        where List.targets.contains(field.name) && !taken.contains(ColumnPlaces.plainName(field.name)) {
            let places = open.filter { used[$0] == nil && suits(field, $0) }
            if places.count == 1 { fields[places[0]] = field.name }
        }
    }

    /// The columns that have a name and are neither mapped nor guessed.
    private var open: [Int] {
        names.indices.filter { !names[$0].isEmpty && given.columns[names[$0]] == nil && fields[$0] == nil }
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
            return SuspectColumn(place, ColumnPlaces(header)) != nil && isMostly(place) { InventoryState($0) != nil }
        case .type:
            // A PBX says `SIP` about its devices and routes too.
            return !name.hasAny(of: ["tech", "protocol", "calltype"]) && isMostly(place) { LineType(listed: $0) != nil }
        case .locationZIP: return name.hasAny(of: ["zip", "postal", "postcode"]) && isMostly(place, isValid)
        case .customer:
            return !given.addsCustomers && ["client", "clientname", "custname", "customername"].contains(name)
        case .cnam: return name.hasAny(of: ["cnam", "callername", "calleridname"]) && isMostly(place, isCallerName)
        default: return ["note", "comment", "comments", "remark", "remarks"].contains(name)
        }
    }

    /// Next to the name, exports have switches such as `cnam_enabled`.
    private func isCallerName(_ cell: String) -> Bool {
        YesOrNo.read(cell) == nil && (try? NumberChanges([NumberField.cnam.name: cell], plan: given.plan)) != nil
    }

    private func cells(_ place: Int) -> [String] {
        rows.compactMap { place < $0.fields.count && !$0.fields[place].isEmpty ? $0.fields[place] : nil }
    }

    private func isMostly(_ place: Int, _ test: (String) -> Bool) -> Bool {
        let sample = cells(place).prefix(200)
        return 2 * sample.count(where: test) > sample.count
    }

    /// Whether a cell has a whole number, as opposed to an extension or an ID of eight digits or more.
    private func isTelephoneNumber(_ cell: String) -> Bool {
        if !given.plan.has(.fixedNotation), NumberTexts.hasTrunkPrefix(cell) { return true }
        guard NumberTexts.isNumber(cell), case .plain(let text) = DialPlanText(cell),
            let number = try? NumberText((try? NumberRange(text))?.first ?? text)
        else { return false }
        return number.hasCountryCode || number.digits.utf8.count == (number.digits.first == "1" ? 11 : 10)
    }
}
