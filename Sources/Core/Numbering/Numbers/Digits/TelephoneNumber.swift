/// A telephone number in E.164 form: 1 to 15 digits, the first of which is not 0.
///
/// Because the first digit is never 0, the digits and `value` map one to one. Numbers sort by `value`, so shorter
/// numbers come first. A value of this type is not necessarily assignable; `NumberingPolicy` decides which numbers can
/// be assigned. Source: ITU-T E.164, clause 6.
public struct TelephoneNumber: Hashable, Sendable {
    /// The digits read as one decimal number, 1...999_999_999_999_999.
    public let value: UInt64

    /// The maximum number of digits, including the country code.
    public static let maximumDigitCount = 15

    /// Returns `nil` if `value` is 0 or has more than 15 digits.
    @inlinable
    public init?(value: UInt64) {
        guard (1...999_999_999_999_999).contains(value) else {
            return nil
        }
        self.value = value
    }

    /// Parses ASCII digits only, with no plus sign or separators.
    ///
    /// Returns `nil` for an empty sequence, a leading 0, more than 15 digits, or any other byte.
    @inlinable
    public init?(utf8 digits: some Sequence<UInt8>) {
        var value: UInt64 = 0
        for byte in digits {
            let digit = byte &- 0x30
            guard digit <= 9, value <= 99_999_999_999_999, value != 0 || digit != 0 else {
                return nil
            }
            value = value * 10 + UInt64(digit)
        }
        self.init(value: value)
    }

    /// Parses ASCII digits only, such as `"12125550123"`.
    @inlinable
    public init?(digits: some StringProtocol) {
        self.init(utf8: digits.utf8)
    }

    /// Parses the canonical form, a plus sign followed by the digits, such as `"+12125550123"`.
    ///
    /// User input with parentheses, spaces or `tel:` is read by `NumberReader`.
    @inlinable
    public init?(e164: some StringProtocol) {
        guard e164.utf8.first == 0x2B else {
            return nil
        }
        self.init(utf8: e164.utf8.dropFirst())
    }

    /// Number of digits, 1...15.
    public var digitCount: Int {
        var count = 1
        var rest = value / 10
        while rest > 0 {
            count += 1
            rest /= 10
        }
        return count
    }

    /// The digits without a plus sign, such as `"12125550123"`.
    public var digits: String {
        String(value)
    }

    /// Calls `body` with a temporary buffer that holds `first` followed by the ASCII digits. This method is used to
    /// build every number's storage key and every response.
    @inlinable
    public func withDigits<Result>(after first: UInt8, _ body: (UnsafeRawBufferPointer) -> Result) -> Result {
        withUnsafeTemporaryAllocation(byteCount: 16, alignment: 1) { text in
            var start = 15
            var rest = value
            while rest > 0 {
                text[start] = 0x30 + UInt8(truncatingIfNeeded: rest % 10)
                rest /= 10
                start -= 1
            }
            text[start] = first
            return body(UnsafeRawBufferPointer(rebasing: text[start..<16]))
        }
    }

    /// Returns the number `count` positions later, or `nil` if it would have a different number of digits.
    public func advanced(by count: Int) -> TelephoneNumber? {
        let (sum, overflow) = Int64(value).addingReportingOverflow(Int64(count))
        guard !overflow, sum > 0, let later = TelephoneNumber(value: UInt64(sum)), later.digitCount == digitCount else {
            return nil
        }
        return later
    }

    /// Returns the numbers that differ from this one only in the last `count` digits, which must leave the first digit.
    public func range(varying count: Int) -> ClosedRange<TelephoneNumber> {
        let size = (0..<count).reduce(UInt64(1)) { size, _ in size * 10 }
        guard let first = TelephoneNumber(value: value - value % size),
            let last = TelephoneNumber(value: first.value + size - 1)
        else {
            preconditionFailure("the first digit is kept")
        }
        return first...last
    }
}

extension TelephoneNumber: Comparable {
    @inlinable
    public static func < (left: TelephoneNumber, right: TelephoneNumber) -> Bool {
        left.value < right.value
    }
}

extension TelephoneNumber: CustomStringConvertible {
    /// The canonical form, such as `"+12125550123"`.
    public var description: String {
        withDigits(after: UInt8(ascii: "+")) { String(decoding: $0, as: UTF8.self) }
    }
}

extension ClosedRange<TelephoneNumber> {
    /// The numbers of `length` digits that start with `digits`, or `nil` if there are none.
    package init?(startingWith digits: String, length: Int) {
        let rest = length - digits.utf8.count
        guard rest >= 0, let first = TelephoneNumber(digits: digits + String(repeating: "0", count: rest)) else {
            return nil
        }
        self = first.range(varying: rest)
    }

    /// The count of numbers.
    package var size: Int { Int(upperBound.value - lowerBound.value) + 1 }

    /// The digits that all of the numbers start with.
    package var commonDigits: String {
        String(
            decoding: zip(lowerBound.digits.utf8, upperBound.digits.utf8).prefix { $0 == $1 }.map(\.0),
            as: UTF8.self
        )
    }
}
