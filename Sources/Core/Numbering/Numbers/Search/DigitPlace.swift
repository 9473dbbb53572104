/// The set of digits allowed at one position of a search pattern.
package struct DigitPlace: Hashable, Sendable {
    /// Bit `d` is set if digit `d` is allowed. At least one bit is always set.
    private let digits: UInt16

    /// The wildcard X, which allows any digit.
    package static let any = DigitPlace(digits: 0b11_1111_1111)
    /// The wildcard N, which allows 2 to 9, the valid first digits of area codes and central office codes.
    package static let fromTwo = DigitPlace(digits: 0b11_1111_1100)

    /// Allows only the given digit, 0...9.
    package init(_ digit: UInt8) {
        precondition(digit <= 9, "a digit is 0 to 9")
        digits = 1 << digit
    }

    private init(digits: UInt16) {
        self.digits = digits
    }

    /// Whether a digit, 0...9, is allowed.
    package func admits(_ digit: UInt8) -> Bool {
        digits >> digit & 1 == 1
    }

    /// Returns the digits that both sets allow, or `nil` if there are none.
    func intersection(_ other: DigitPlace) -> DigitPlace? {
        let both = digits & other.digits
        return both == 0 ? nil : DigitPlace(digits: both)
    }

    func union(_ other: DigitPlace) -> DigitPlace { DigitPlace(digits: digits | other.digits) }

    /// The smallest allowed digit.
    var first: UInt8 {
        UInt8(digits.trailingZeroBitCount)
    }

    /// Returns the smallest allowed digit greater than `digit`, or `nil` if there is none.
    func first(above digit: UInt8) -> UInt8? {
        let above = digits >> (digit + 1)
        return above == 0 ? nil : digit + 1 + UInt8(above.trailingZeroBitCount)
    }
}

extension DigitPlace: CustomStringConvertible {
    /// The pattern notation: a digit, `N` or `X`.
    package var description: String {
        switch self {
        case .any: "X"
        case .fromTwo: "N"
        default: "\(first)"
        }
    }
}
