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

    /// Adds up ranges that the census was taken for, and returns a sum for each stretch of them.
    ///
    /// `add` gets the first value and the entries of each part, which has numbers of only one block. An `edition` lets
    /// sums be kept, so `add` must then be the same for every caller with that type of sum.
    func sums<Sum: Sendable>(
        in ranges: [ClosedRange<UInt64>],
        edition: Int?,
        from zero: Sum,
        _ add: (inout Sum, UInt64, ArraySlice<ThousandCount.Entry>) -> Void
    ) -> [Sum] {
        func sum(of stretch: ThousandTable.Stretch, in range: ClosedRange<UInt64>) -> Sum {
            var sum = zero
            for count in stretch.counts {
                var rest = count.entries[...]
                while let part = rest.first?.part {
                    let entries = count.cuts.isEmpty ? rest : rest.prefix { $0.part == part }
                    let first = count.values.lowerBound + UInt64(part)
                    if range.contains(first) { add(&sum, first, entries) }
                    rest = rest[entries.endIndex...]
                }
            }
            return sum
        }
        return ranges.flatMap { range in
            table.stretches(in: range).map { stretch in
                edition.map { stretch.sum(edition: $0) { sum(of: stretch, in: range) } } ?? sum(of: stretch, in: range)
            }
        }
    }
}

extension ClosedRange<TelephoneNumber> {
    var values: ClosedRange<UInt64> { lowerBound.value...upperBound.value }
}
