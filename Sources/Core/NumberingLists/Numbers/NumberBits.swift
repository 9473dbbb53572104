import Numbering

/// A set of numbers that takes one bit for each if they are close together.
package struct NumberBits {
    private var words: [UInt64: UInt64] = [:]

    package init() {}

    package var isEmpty: Bool { words.isEmpty }

    package func contains(_ number: TelephoneNumber) -> Bool {
        words[number.value / 64, default: 0] >> (number.value % 64) & 1 == 1
    }

    /// Returns whether the number is new.
    @discardableResult
    package mutating func insert(_ number: TelephoneNumber) -> Bool {
        defer { words[number.value / 64, default: 0] |= 1 << (number.value % 64) }
        return !contains(number)
    }
}
