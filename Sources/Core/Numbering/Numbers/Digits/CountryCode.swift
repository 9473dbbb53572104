/// Finds the length of a country code. The length is unambiguous because no country code is a prefix of another.
///
/// Source: ITU-T E.164, list of assigned country codes.
enum CountryCode {
    /// The two-digit country codes. Codes 1 and 7 have one digit, and all others have three.
    private static let twoDigits: Set<UInt8> = [
        20, 27, 30, 31, 32, 33, 34, 36, 39, 40, 41, 43, 44, 45, 46, 47, 48, 49, 51, 52, 53, 54, 55, 56, 57, 58, 60, 61,
        62, 63, 64, 65, 66, 81, 82, 84, 86, 90, 91, 92, 93, 94, 95, 98,
    ]

    /// Returns how many of the leading ASCII digits form the country code (1 to 3), whether or not that country code is
    /// assigned.
    static func length(in digits: [UInt8]) -> Int {
        digits.count < 2 ? 1 : length(startingWith: (digits[0] - 0x30) * 10 + digits[1] - 0x30)
    }

    fileprivate static func length(startingWith pair: UInt8) -> Int {
        pair / 10 == 1 || pair / 10 == 7 ? 1 : twoDigits.contains(pair) ? 2 : 3
    }
}

extension TelephoneNumber {
    /// Whether `code` has the form of a country code, assigned or not.
    package static func isCallingCode(_ code: UInt16) -> Bool {
        TelephoneNumber(digits: "\(code)000")?.callingCode == code
    }

    /// The digits after the country code.
    package var nationalDigits: String { String(digits.dropFirst(countryCode.utf8.count)) }

    /// The country code as an integer.
    public var callingCode: UInt16 {
        // Most numbers have at least eleven digits, and every route lookup comes here.
        var start = value >= 10_000_000_000 ? value / 100_000_000 : value
        while start > 999 { start /= 10 }
        guard start > 9 else { return UInt16(start) }
        let pair = start > 99 ? start / 10 : start
        let length = CountryCode.length(startingWith: UInt8(pair))
        return UInt16(length == 1 ? pair / 10 : length == 2 ? pair : start)
    }
}
