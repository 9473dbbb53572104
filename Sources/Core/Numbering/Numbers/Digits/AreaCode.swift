/// The identifier of an area code: a country code and the digits that follow it, such as country code 1 and `212`.
public struct AreaCode: Hashable, Sendable {
    /// The country code, 1...999, without leading zeros.
    public let countryCode: UInt16
    /// The area code's digits, of which there are 1 to 6. Outside +1, an area code may start with 0, as in Italy.
    public let digits: String

    /// Returns `nil` unless the country code is 1...999 and `digits` is 1 to 6 ASCII digits.
    public init?(countryCode: UInt16, digits: some StringProtocol) {
        guard (1...999).contains(countryCode), (1...6).contains(digits.utf8.count),
            digits.utf8.allSatisfy(FieldText.isDigit)
        else {
            return nil
        }
        self.countryCode = countryCode
        self.digits = String(digits)
    }

    /// Creates an area code under +1 from an NPA, 0...999.
    public init(nanp code: UInt16) {
        precondition(code <= 999, "an area code under +1 has three digits")
        countryCode = 1
        digits = threeDigits(code)
    }

    /// Parses an area code such as `"1-212"`. Three digits alone, such as `"212"`, imply country code 1.
    public init?(_ text: some StringProtocol) {
        let parts = text.split(separator: "-", maxSplits: 1, omittingEmptySubsequences: false)
        switch parts.count {
        case 1 where parts[0].utf8.count == 3:
            self.init(countryCode: 1, digits: parts[0])
        case 2 where parts[0].utf8.allSatisfy(FieldText.isDigit) && parts[0].utf8.first != 0x30:
            guard let countryCode = UInt16(parts[0]) else {
                return nil
            }
            self.init(countryCode: countryCode, digits: parts[1])
        default:
            return nil
        }
    }

    /// The NPA, 0...999, or `nil` outside +1.
    public var nanp: UInt16? {
        countryCode == 1 && digits.utf8.count == 3 ? UInt16(digits) : nil
    }

    /// Whether the country can have an area code of this length.
    package var isWellFormed: Bool { countryCode != 1 || nanp != nil }

    /// Whether the area code is well formed, and starts with a digit that its country allows.
    package var isDialable: Bool { countryCode != 1 || nanp ?? 0 >= 200 }

    /// The digits that the area's numbers start with, including the country code.
    public var prefix: String { "\(countryCode)\(digits)" }

    /// The area code as people enter it: `212` under +1, and `44-20` elsewhere.
    public var written: String { nanp == nil ? description : digits }
}

extension AreaCode: Comparable {
    public static func < (left: AreaCode, right: AreaCode) -> Bool {
        (left.countryCode, left.digits) < (right.countryCode, right.digits)
    }
}

extension AreaCode: CustomStringConvertible {
    /// The country code and digits, such as `"1-212"`.
    public var description: String {
        "\(countryCode)-\(digits)"
    }
}

extension TelephoneNumber {
    /// The area code of a number under +1, or `nil` for a number in any other country, where area codes vary in length.
    public var areaCode: AreaCode? {
        nanp.map { AreaCode(nanp: $0.areaCode) }
    }

    /// The digits of the country code.
    public var countryCode: String {
        String(callingCode)
    }

    /// Every area code that the number could belong to, longest first. A +1 number has one possible area code, and any
    /// other number has up to six.
    public var possibleAreaCodes: [AreaCode] {
        guard !hasCountryCodeOne else {
            return areaCode.map { [$0] } ?? []
        }
        let countryCode = countryCode
        let rest = digits.dropFirst(countryCode.utf8.count)
        return (1...6).reversed().compactMap { length in
            guard rest.utf8.count > length, let code = UInt16(countryCode) else {
                return nil
            }
            return AreaCode(countryCode: code, digits: rest.prefix(length))
        }
    }
}

/// Formats 0...999 as three digits with leading zeros.
func threeDigits(_ value: UInt16) -> String {
    (value < 10 ? "00" : value < 100 ? "0" : "") + String(value)
}
