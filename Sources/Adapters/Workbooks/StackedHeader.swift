/// Turns a header of several rows, such as `Customer` merged above `Name` and `Email`, into a single row.
struct StackedHeader {
    /// The last row that can be part of a header.
    static let lastRow = 20

    /// The first rows that could be part of a header, by their numbers.
    private var rows: [Int: [String]] = [:]

    /// Keeps a row unless it has a number, a code or a date, as every row of data does. Returns whether it was kept.
    mutating func add(_ cells: [String], row: Int) -> Bool {
        guard row <= Self.lastRow, cells.allSatisfy(Self.couldBeHeading) else {
            return false
        }
        rows[row] = cells
        return true
    }

    private static func couldBeHeading(_ cell: String) -> Bool {
        cell.utf8.count <= 200 && cell.first?.isNumber != true && cell.count(where: \.isNumber) <= 3
    }

    /// Returns the rows to replace. A header's last row gets the headings, and the others become empty.
    func joined(by merges: [MergedRange], knows: (String) -> Bool) -> [Int: [String]] {
        var joined: [Int: [String]] = [:]
        for row in rows.keys.sorted() {
            // A row with a single value is a title.
            guard let upper = joined[row] ?? rows[row], upper.count(where: { !$0.isEmpty }) > 1,
                let lower = rows[row + 1]
            else { continue }
            let columns = Self.columns(upper, lower, merges.filter { $0.rows.contains(row) }, row: row)
            let isStacked =
                columns.contains { $0.isMergedDown && !$0.upper.isEmpty }
                || columns.count { $0.isGrouped && !$0.lower.isEmpty } > 1
            guard isStacked else { continue }
            let counts = Dictionary(lower.map { ($0, 1) }, uniquingKeysWith: +)
            joined[row] = []
            joined[row + 1] = columns.map { $0.heading(isRepeated: counts[$0.lower] != 1, knows: knows) }
        }
        return joined
    }

    private static func columns(_ upper: [String], _ lower: [String], _ merges: [MergedRange], row: Int) -> [Column] {
        let ranges = Dictionary(merges.map { ($0.columns.lowerBound, $0) }) { first, _ in first }
        var range: MergedRange?
        return (0..<max(upper.count, lower.count)).map { index in
            if range?.columns.contains(index) != true { range = ranges[index] }
            let (below, isMergedDown) = (lower.dropFirst(index).first ?? "", range?.rows.contains(row + 1) ?? false)
            let first = below.isEmpty || isMergedDown ? index : range?.columns.lowerBound ?? index
            return Column(
                upper: upper.dropFirst(first).first ?? "",
                lower: below,
                isMergedDown: isMergedDown,
                isGrouped: (range?.columns.count ?? 1) > 1
            )
        }
    }

    private struct Column {
        let upper: String
        let lower: String
        let isMergedDown: Bool
        /// Whether the upper text is also above other columns.
        let isGrouped: Bool

        /// A group's name is often only decoration, so it is added only where the lower text isn't enough.
        func heading(isRepeated: Bool, knows: (String) -> Bool) -> String {
            if isMergedDown || lower.isEmpty { return upper }
            // An order's status and a customer's reference are not the number's.
            let isVague = isRepeated || ["status", "reference"].contains(lower.lowercased())
            if upper.isEmpty || knows(lower) && !isVague { return lower }
            let both = upper + " " + lower
            let isOfLine = upper.lowercased().split(separator: " ").contains {
                ["line", "number", "service", "phone"].contains($0)
            }
            if knows(both) || isGrouped && !isOfLine && lower.lowercased() == "reference" { return both }
            return !isGrouped && knows(upper) && !knows(lower) ? upper : isRepeated ? both : lower
        }
    }
}
