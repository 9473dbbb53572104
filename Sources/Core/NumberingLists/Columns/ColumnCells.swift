import Formats
import Numbering

/// What a column's cells hold. It takes constant memory, and one lookup for each cell.
struct ColumnCells: Sendable {
    private static let valueLimit: Int = 100

    /// The first different values, in their order.
    private(set) var values: [String] = []
    private(set) var blanks: Int = 0
    private(set) var filled: Int = 0
    private var indices: [String: Int] = [:]
    private var counts: [Int] = []
    /// For each value, a number without a country code that stands beside it.
    private(set) var numbers: [String?] = []

    init() {}

    init(at place: Int, in records: some Sequence<CSVRecord>) {
        for record in records where place < record.fields.count { add(record.fields[place]) }
    }

    var isFull: Bool { values.count == Self.valueLimit }
    /// The different values, normalized.
    var words: Set<String> { Set(values.map(\.listKey)) }
    /// Whether the rows differ, if only in that some are blank.
    var isMixed: Bool { words.count + min(blanks, 1) > 1 }

    mutating func add(_ cell: String, beside number: String? = nil) {
        guard !cell.isEmpty else {
            blanks += 1
            return
        }
        filled += 1
        let value = cell.utf8.count > 200 ? String(cell.unicodeScalars.prefix(200)) : cell
        if let index = indices[value] {
            counts[index] += 1
            if numbers[index] == nil { numbers[index] = number }
        } else if !isFull {
            indices[value] = values.count
            values.append(value)
            counts.append(1)
            numbers.append(number)
        }
    }

    /// The fraction of the filled cells that pass a test.
    func share(_ test: (String) -> Bool) -> Double {
        Double(zip(values, counts).reduce(0) { $0 + (test($1.0) ? $1.1 : 0) }) / Double(max(counts.reduce(0, +), 1))
    }

    func isMostly(_ test: (String) -> Bool) -> Bool { share(test) > 0.5 }

    /// The days that each value can mean. The result is empty unless this is a column of dates.
    var days: [[Timestamp]] {
        let written = values.filter { $0.contains(where: \.isNumber) && !InventoryTime.isNever($0) }
        let days = written.map(InventoryTime.possibleDays).filter { !$0.isEmpty }
        return 2 * days.count >= written.count ? days : []
    }

    /// Whether some rows have no date, as the rows of services that go on have no end.
    var hasOpenDates: Bool {
        blanks > 0 || values.contains { !$0.contains(where: \.isNumber) || InventoryTime.isNever($0) }
    }

    /// Whether the cells divide the rows into those with a yes or a mark, and the others.
    var isSwitch: Bool {
        let answers = values.map(CellWords.answer)
        return !answers.contains(nil) && Set(answers).count + min(blanks, 1) > 1
    }

    /// Whether a few words or letters recur, as statuses do in any language.
    var isCoded: Bool {
        let words = words
        return (2...5).contains(words.count) && words.allSatisfy { $0.allSatisfy(\.isLetter) }
            && (filled > words.count || words.allSatisfy { $0.count == 1 }) && !hasRegions && !hasNames
            && words.isDisjoint(with: ["voice", "fax", "residential", "business", "monthly"])
            && !isMostly { $0.contains("@") || LineType(listed: $0) != nil }
    }

    var hasRegions: Bool { !values.isEmpty && values.allSatisfy(CellWords.isRegion) }

    /// Whether the cells look like the names of people or companies.
    var hasNames: Bool {
        isMostly { cell in
            !cell.contains(where: \.isNumber) && cell.split(separator: " ").count { $0.first?.isUppercase == true } > 1
        }
    }

    /// Whether the cells could tell customers apart, unlike amounts, dates and switches.
    var hasLabels: Bool {
        days.isEmpty && !hasRegions
            && isMostly { cell in
                cell.count > 2 && CellWords.answer(cell) == nil && !CellWords.isInService(cell)
                    && cell.allSatisfy { $0.isLetter || $0.isNumber || " -&'".contains($0) }
            }
    }
}
