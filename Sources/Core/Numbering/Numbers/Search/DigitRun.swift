/// A sequence of consecutive digits anywhere in a number under +1. This type finds the numbers that contain the
/// sequence without scanning every number.
package struct DigitRun: Hashable, Sendable {
    /// The digits as one integer. `size` is ten to the power of the number of digits.
    private let value: UInt64
    private let size: UInt64

    /// Ten to the power of 11, which is the number of digits in a +1 number.
    private static let numbers: UInt64 = 100_000_000_000

    /// Each digit must be 0...9. Returns `nil` if there are more digits than a number under +1 has.
    package init?(_ digits: [UInt8]) {
        guard digits.count <= 11 else { return nil }
        value = digits.reduce(0) { $0 * 10 + UInt64($1) }
        size = digits.reduce(1) { size, _ in size * 10 }
    }

    /// Returns the first number under +1 at or above `number` that contains the digits, or `nil` if there is none.
    package func first(atOrAbove number: TelephoneNumber) -> TelephoneNumber? {
        var first = UInt64.max
        // The place value of the sequence's last digit.
        var place: UInt64 = 1
        while place * size <= Self.numbers {
            // Keep the leading digits, or increment them if the result would otherwise be less than `number`.
            let period = place * size
            var before = number.value / period
            let here = number.value % period / place
            if here == value { return number }
            if here > value { before += 1 }
            first = min(first, before * period + value * place)
            place *= 10
        }
        // Values that begin with 2 or higher are outside +1.
        return first < Self.numbers / 5 ? TelephoneNumber(value: first) : nil
    }
}
