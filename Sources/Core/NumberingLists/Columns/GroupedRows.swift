import Formats

/// Notices a report that names each customer only once, on or above the first of its rows.
///
/// Such rows are not filled in, because a blank cell also is how a file says that a number has no customer.
struct GroupedRows: Sendable {
    private let columns: [Int]
    private var previous: [String] = []
    private var isAfterName: Bool = false
    private var isRuledOut: Bool = false
    /// How many numbers have a customer, and how many don't.
    private var counts: (named: Int, blank: Int) = (0, 0)
    /// How many customers are followed by a number without one.
    private var groups: Int = 0

    /// `columns` say who a row's customer is.
    init?(columns: [Int]) {
        guard !columns.isEmpty else { return nil }
        self.columns = columns.sorted()
    }

    mutating func add(_ record: CSVRecord, hasNumber: Bool, _ places: ColumnPlaces) {
        guard !isRuledOut else { return }
        let cells = columns.map { places.wordIfPresent($0, record) }
        if !cells.allSatisfy(\.isEmpty) {
            isRuledOut = hasNumber && isAfterName && cells == previous && groups < 2
            (previous, isAfterName) = (cells, true)
            if hasNumber { counts.named += 1 }
        } else if hasNumber {
            isRuledOut = previous.isEmpty
            if isAfterName { groups += 1 }
            (counts.blank, isAfterName) = (counts.blank + 1, false)
        }
    }

    func doubt(_ places: ColumnPlaces, _ mapping: ColumnMapping) -> ColumnDoubt? {
        guard !isRuledOut, groups > 0 else { return nil }
        let isPlain = counts.named == 0 || groups >= (mapping.addsCustomers ? 2 : 10) && 2 * groups > counts.named
        var doubt = ColumnDoubt(
            columns.allSatisfy(places.isMapped) ? .remark : isPlain ? .stop : .question,
            at: columns.first { !places.isMapped($0) } ?? columns[0],
            column: places.name(columns.first { !places.isMapped($0) } ?? columns[0]),
            "seems to name each customer only on its first row, which leaves the numbers below without a customer",
            remedy:
                "fill in every row, or map \(columns.map { excerpt(places.name($0)) }.joined(separator: " and ")) yourself if a blank cell means no customer"
        )
        doubt.text = doubt.sentence
        return doubt
    }
}
