/// Finds the first of many prefixes that a number starts with. Every allocation does, so each digit is compared with
/// 64 prefixes at once.
struct PrefixTable<Value: Sendable>: Sendable {
    let values: [Value]
    /// One row for each group of 64 prefixes and each position. Columns 0 to 9 have a bit for each prefix that allows
    /// the digit there or has ended, and the last column has a bit for each prefix that has not ended.
    private var bits: [UInt64]

    private static var unended: Int { 10 }

    private static func row(group: Int, position: Int) -> Int {
        (group * (NationalDigits.maximumCount + 1) + position) * (unended + 1)
    }

    init(_ entries: [(prefix: [DigitPlace], value: Value)]) {
        values = entries.map(\.value)
        bits = Array(repeating: 0, count: Self.row(group: (entries.count + 63) / 64, position: 0))
        for (index, (prefix, _)) in entries.enumerated() {
            let bit: UInt64 = 1 << UInt64(index % 64)
            let length = prefix.lastIndex { $0 != .any }.map { $0 + 1 } ?? 0
            for position in 0...NationalDigits.maximumCount {
                let row = Self.row(group: index / 64, position: position)
                if position < length { bits[row + Self.unended] |= bit }
                for digit in 0...9 where position >= length || prefix[position].admits(UInt8(digit)) {
                    bits[row + digit] |= bit
                }
            }
        }
    }

    /// Creates a table in which the longest matching prefix wins.
    init(longestFirst entries: [(prefix: [DigitPlace], value: Value)]) {
        let length = { (prefix: [DigitPlace]) in prefix.lastIndex { $0 != .any } ?? -1 }
        self.init(entries.sorted { length($0.prefix) > length($1.prefix) })
    }

    /// Returns the first matching value that `applies`. Any number of the same length that shares the first `depth`
    /// digits has the same result.
    func first(for digits: NationalDigits, where applies: (Value) -> Bool = { _ in true }) -> (
        value: Value?, depth: Int
    ) {
        var depth = 0
        for group in 0..<(values.count + 63) / 64 {
            var matching = UInt64.max >> UInt64(max(0, (group + 1) * 64 - values.count))
            for position in 0...digits.count {
                let row = Self.row(group: group, position: position)
                let unended = bits[row + Self.unended]
                guard matching & unended != 0 else { break }
                matching &= position < digits.count ? bits[row + Int(digits[position])] : ~unended
                depth = max(depth, min(position + 1, digits.count))
            }
            while matching != 0 {
                let index = group * 64 + matching.trailingZeroBitCount
                if applies(values[index]) { return (values[index], depth) }
                matching &= matching - 1
            }
        }
        return (nil, depth)
    }
}
