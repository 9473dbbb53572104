/// Tells a table's delimiter and header row from where its telephone numbers are, which needs no known heading.
package struct NumberCells: Sendable {
    private let isNumber: @Sendable (String) -> Bool
    private let isWords: @Sendable (String) -> Bool
    /// The index of the numbers' column, if the user chose it by position.
    private let place: Int?
    /// Whether rows can differ in length. Otherwise, a longer row than most has a delimiter in one of its cells.
    private let isRagged: Bool

    package init(
        place: Int?,
        isRagged: Bool,
        isNumber: @escaping @Sendable (String) -> Bool,
        isWords: @escaping @Sendable (String) -> Bool
    ) {
        (self.place, self.isRagged, self.isNumber, self.isWords) = (place, isRagged, isNumber, isWords)
    }

    func isRow(_ record: CSVRecord) -> Bool { hasChosenNumber(record) || record.fields.contains(where: isNumber) }

    /// Whether the chosen column has a number. A short or mistyped one counts, so that its row is not lost as a header.
    func hasChosenNumber(_ record: CSVRecord) -> Bool {
        guard let cell = chosenCell(record) else { return false }
        return isNumber(cell) || cell.count(where: \.isNumber) >= 4 && cell.count(where: \.isLetter) <= 2
    }

    func chosenCell(_ record: CSVRecord) -> String? { place.flatMap { record.fields.dropFirst($0).first } }

    /// Ranks a delimiter by the rows in which it sets a number apart, and then by the cells that it makes.
    func weight(of records: [CSVRecord]) -> (Int, Int) {
        let rows: [CSVRecord] = records.filter { $0.problem == nil }
        return (rows.count(where: isRow), rows.reduce(0) { $0 + $1.fields.count })
    }

    /// Returns the row with the most words above the first number. One word is a title, unless it heads the numbers.
    func heading(among records: [CSVRecord]) -> CSVRecord? {
        let wordCount = { (record: CSVRecord) -> Int in record.fields.count(where: isWords) }
        let width: Int = records.first(where: isRow)?.fields.count ?? 1
        return records.prefix { !isRow($0) }.filter { record in
            wordCount(record) > (width == 1 || chosenCell(record).map(isWords) == true ? 0 : 1)
        }.max { wordCount($0) < wordCount($1) }
    }

    /// Returns the headings, and a position for each further column that the rows have.
    func columns(under heading: CSVRecord?, in records: [CSVRecord]) -> [String] {
        let widths: [Int] = records.filter { $0.line > heading?.line ?? 0 && !$0.isEmpty }.map(\.fields.count)
            .filter { $0 > place ?? 0 }
        let counts: [Int: Int] = Dictionary(widths.map { ($0, 1) }, uniquingKeysWith: +)
        let width: Int? = isRagged ? widths.max() : counts.max { ($0.value, $0.key) < ($1.value, $1.key) }?.key
        let names: [String] = heading?.fields ?? []
        let positions: [String] = (0..<(width ?? 0)).dropFirst(names.count).map { "\($0 + 1)" }
        return Array((names + positions).prefix(TableReader.maximumColumns))
    }
}
