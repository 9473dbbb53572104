/// A number under country code 1, split into NPA, NXX and XXXX. This type does not validate the parts;
/// `NumberingPolicy` checks them against rules N1 to N9.
///
/// In the North American Numbering Plan (NANP), `+1` is followed by a three-digit area code (NPA), a three-digit
/// central office code (NXX) and a four-digit line number.
public struct NANPNumber: Hashable, Sendable {
    /// The area code (NPA), 0...999.
    public let areaCode: UInt16
    /// The central office code (NXX), 0...999.
    public let exchange: UInt16
    /// The line number, 0...9999.
    public let line: UInt16

    /// The first digit of the line number, 0...9, which identifies the thousands-block within the CO code.
    public var thousandsDigit: UInt8 {
        UInt8(line / 1000)
    }
}

extension TelephoneNumber {
    /// Whether the number starts with country code 1. Such a number may still have the wrong length for the North
    /// American Numbering Plan.
    public var hasCountryCodeOne: Bool {
        var first = value
        while first > 9 {
            first /= 10
        }
        return first == 1
    }

    /// What to add to an error about a number that may have been meant to start with +1.
    var adviceOnCountryCode: String {
        DialedDigits.isNorthAmerican(Array(digits.utf8)) ? "; a number in North America begins with +1" : ""
    }

    /// The number's parts if it is `1` followed by ten digits, and `nil` otherwise.
    public var nanp: NANPNumber? {
        guard (10_000_000_000...19_999_999_999).contains(value) else {
            return nil
        }
        return NANPNumber(
            areaCode: UInt16(value / 10_000_000 % 1000),
            exchange: UInt16(value / 10_000 % 1000),
            line: UInt16(value % 10_000)
        )
    }
}
