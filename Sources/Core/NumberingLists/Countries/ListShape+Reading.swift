import Formats
import Numbering

extension ListShape {
    /// Returns the meaning of a record's status, or `nil` if the list has no status column.
    func status(_ place: Int?, _ record: CSVRecord, _ places: ColumnPlaces) throws(FieldError) -> Status? {
        guard let place else { return nil }
        guard let found = meaning(of: places.text(place, record)) else {
            throw places.problem(
                place,
                record,
                "must be a status that the plan lists: " + statuses.map(\.text).joined(separator: ", ")
            )
        }
        return found
    }

    private func meaning(of cell: String) -> Status? {
        if let found = statuses.first(where: { $0.text == cell }) { return found.meaning }
        // The longest text wins, so that `Reserve*` is an exception to `*`.
        let key = cell.listKey
        return statuses.filter { $0.text.hasSuffix("*") ? key.hasPrefix($0.text.listKey) : key == $0.text.listKey }
            .max { $0.text.listKey.count < $1.text.listKey.count }?.meaning
    }

    /// Whether a row of a file without a header has a known status where this shape expects one.
    fileprivate func hasStatus(in fields: [String]) -> Bool {
        zip(columns ?? [], fields).contains { $0.listKey == status?.listKey && meaning(of: $1) != nil }
    }
}

extension TableVocabulary {
    /// Expects any of a plan's layouts, or else the columns `others`.
    init<Status>(_ layouts: [(shape: ListShape<Status>, headings: [String])], others: [String] = []) {
        let names = Set((layouts.flatMap(\.headings) + others).map(\.listKey))
        let shapes = layouts.map(\.shape)
        self.init { names.contains($0.listKey) }
        otherSeparators = shapes.compactMap(\.separator)
        usualEncoding = shapes.compactMap(\.encoding).first
        columnsOfRow = { fields in
            let wideEnough = shapes.filter { $0.columns?.count == fields.count }
            let fitting =
                wideEnough.count == 1 ? wideEnough : wideEnough.filter { $0.status == nil || $0.hasStatus(in: fields) }
            return Set(fitting.map(\.columns)).count == 1 ? fitting[0].columns : nil
        }
    }
}

extension ColumnPlaces {
    /// Returns the layout whose headings the table has, or else the one that it comes closest to.
    func closest<Layout>(of layouts: [Layout], headings: (Layout) -> [String]) -> Layout? {
        // Of two layouts that both fit, the one with more columns may be the one that has the status.
        let ranks = layouts.map { (headings($0).count { find([$0.listKey]).isEmpty }, -headings($0).count) }
        return layouts.indices.min { ranks[$0] < ranks[$1] }.map { layouts[$0] }
    }

    /// Finds the columns that a plan names. A column that is mapped to another layout's heading is an error.
    mutating func take(headings: [String]) throws(FieldError) -> [String?: Int] {
        var found: [String?: Int] = [:]
        for heading in headings where found[heading] == nil {
            guard let place = try take([heading.listKey]) else {
                throw FieldError(
                    field: heading,
                    value: "",
                    rule: "is missing: the country's plan expects this column in the header row"
                )
            }
            found[heading] = place
        }
        let ignored = Set(find([ColumnMapping.ignore]))
        let others = header.columns.indices.filter { isMapped($0) && !found.values.contains($0) }
        if let place = others.first(where: { !ignored.contains($0) }) {
            throw FieldError(
                field: name(place),
                value: "",
                rule: "must be mapped to ignore or to one of " + headings.joined(separator: ", ")
            )
        }
        return found
    }
}

extension NumberingPlan {
    /// Ranks the readings of a text: a usual number, then one that the plan only allows, and then any other.
    func likelihood(of number: TelephoneNumber?) -> Int {
        guard let number, kind(of: number) != nil else { return 0 }
        return isUsual(number) ? 2 : 1
    }

    /// Removes the country code with its plus sign or 00, or the trunk prefix, from a list's digits.
    func national(_ digits: String) -> String {
        if let start = ["+\(code)", "00\(code)"].first(where: digits.hasPrefix) {
            return String(digits.dropFirst(start.count))
        }
        // Any other trunk prefix can also be the start of an area code, as 8 is in Russia.
        guard let trunkPrefix, trunkPrefix.hasPrefix("0"), digits.hasPrefix(trunkPrefix) else { return digits }
        return String(digits.dropFirst(trunkPrefix.count))
    }
}
