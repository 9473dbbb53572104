import Numbering

/// The exact counts of some ranges of numbers at one time, as this node's replica has them.
struct Census: Sendable {
    /// The values of all numbers.
    static let everything: ClosedRange<UInt64> = 0...999_999_999_999_999

    let now: Timestamp
    var table: ThousandTable

    /// Returns the values of the numbers that start with some digits: one range for each length.
    static func ranges(startingWith digits: String) -> [ClosedRange<UInt64>] {
        guard !digits.isEmpty else { return [everything] }
        return (1...TelephoneNumber.maximumDigitCount).compactMap {
            ClosedRange(startingWith: digits, length: $0)?.values
        }
    }

    /// Calls `body` with the first value and the entries of each part in ranges that the census was taken for. A part
    /// has numbers of only one block.
    func forEachPart(in ranges: [ClosedRange<UInt64>], _ body: (UInt64, ArraySlice<ThousandCount.Entry>) -> Void) {
        for range in ranges {
            for counts in table.counts(in: range) {
                for count in counts {
                    var rest = count.entries[...]
                    while let part = rest.first?.part {
                        let entries = count.cuts.isEmpty ? rest : rest.prefix { $0.part == part }
                        let first = count.values.lowerBound + UInt64(part)
                        if range.contains(first) { body(first, entries) }
                        rest = rest[entries.endIndex...]
                    }
                }
            }
        }
    }
}

extension ClosedRange<TelephoneNumber> {
    var values: ClosedRange<UInt64> { lowerBound.value...upperBound.value }
}
