import Numbering

/// Whether an unused column may say that a number without a country code is not in the home country.
extension ColumnJudge {
    func country(_ column: Column) -> ColumnDoubt? {
        let (cells, heading) = (column.cells, column.heading)
        guard cells.numbers.contains(where: { $0 != nil }) else { return nil }
        let isNamed: Bool = heading.isAbout(.country)
        guard isNamed || cells.isMostly({ CountryName.callingCode(in: $0) != nil }) else { return nil }
        let notation: NationalNotation = NationalNotation(mapping)
        let isElsewhere: Bool = zip(cells.values, cells.numbers).contains { cell, number in
            guard let number, let code = CountryName.callingCode(in: cell), code != notation.home.code else {
                return false
            }
            return isNamed || notation.isUsual(number, in: code)
        }
        guard isElsewhere, isNamed || mayBeCountries(column) else { return nil }
        let remedy: String =
            use.isList ? "head it Country Code, or ignore the column" : remedy(mappingTo: CountryColumns.target)
        return doubt(column, "may say which country the numbers are in", remedy: remedy)
    }

    /// Many states and languages have a country's two letters, and many amounts are a calling code.
    private func mayBeCountries(_ column: Column) -> Bool {
        let (cells, heading) = (column.cells, column.heading)
        if heading.names(.notCountry) { return false }
        guard cells.isMostly({ $0.allSatisfy(\.isNumber) }) else {
            return !cells.hasRegions || heading.names(.code)
        }
        guard !heading.names(.attribute), cells.share({ CountryName.callingCode(in: $0) != nil }) == 1 else {
            return false
        }
        return heading.names(.code) || column.place + 1 == numbers?.first
            || cells.values.contains("\(mapping.plan.code)")
    }
}
