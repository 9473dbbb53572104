/// A number's digits, with or without a country code, while they are being normalized from their dialed form.
struct DialedDigits {
    /// The ASCII digits, at least one.
    private(set) var digits: [UInt8]
    /// Whether the digits begin with a country code.
    private(set) var hasCountryCode: Bool
    /// The position of each separator, expressed as the count of digits that follow the separator.
    private let gaps: Set<Int>
    /// The length of the first group in parentheses.
    private let bracketed: Int?

    /// - Throws: `PhoneNumberError` if a plus sign appears anywhere other than the start of the number.
    init(_ groups: NumberGroups) throws(PhoneNumberError) {
        let plus = UInt8(ascii: "+")
        let groups = groups.groups
        let start = groups.lastIndex { $0.marks.contains(plus) }
        digits = groups[(start ?? 0)...].flatMap(\.text)
        hasCountryCode = start != nil
        var behind = 0
        var gaps: Set<Int> = []
        for group in groups.reversed() {
            behind += group.text.count
            gaps.insert(behind)
        }
        self.gaps = gaps
        bracketed = groups.first { $0.marks.last == UInt8(ascii: "(") }?.text.count
        // Accept a country code before the plus sign, whether the code appears only there (`1+212`) or is repeated
        // after the plus sign (`+1 +1 212`).
        guard let start, start > 0 else {
            return
        }
        let before = groups[..<start].flatMap(\.text)
        if before == [UInt8(ascii: "1")], Self.isNorthAmerican(digits) {
            digits = before + digits
        } else if !digits.starts(with: before) || before.count > 3 {
            throw .unexpectedCharacter("+")
        }
    }

    /// Whether the digits are ten digits in the form NXX NXX XXXX, where N is 2 to 9.
    static func isNorthAmerican(_ digits: [UInt8]) -> Bool {
        digits.count == 10 && digits[0] >= UInt8(ascii: "2") && digits[3] >= UInt8(ascii: "2")
    }

    /// Prepends a country code, and possibly an area code, to the digits.
    mutating func prepend(_ context: [UInt8]) {
        digits = context + digits
        hasCountryCode = true
    }

    /// Removes an international dialing prefix and a duplicated country code.
    ///
    /// - Throws: `PhoneNumberError` if the country code is missing or the number is too short.
    mutating func settle(isNorthAmerican: Bool) throws(PhoneNumberError) {
        if hasCountryCode || isNorthAmerican {
            dropPrefix()
        }
        // Drop a repeated 1, as in +1 1 212 555 0123. No area code begins with 1.
        if hasCountryCode || isNorthAmerican, digits.count == 12, digits.starts(with: "11".utf8),
            Self.isNorthAmerican(Array(digits.dropFirst(2)))
        {
            digits.removeFirst()
        }
        if hasCountryCode {
            try checkCountryCode()
        } else if isNorthAmerican {
            try checkArea()
        }
    }

    /// Removes the international dialing prefix: 011 in North America, and 00 almost everywhere else.
    ///
    /// The prefix is not removed from a short number, where the same digits are a foreign area code. For example, 011
    /// is the area code of Turin, Delhi and Sapporo.
    private mutating func dropPrefix() {
        for prefix in ["011", "00"] where digits.starts(with: prefix.utf8) && digits.count >= prefix.utf8.count + 9 {
            digits.removeFirst(prefix.utf8.count)
            hasCountryCode = true
            return
        }
    }

    /// Rejects input such as `+201 555 0123`, which would parse as Egypt (+20) although 201 was meant as an area code.
    private func checkCountryCode() throws(PhoneNumberError) {
        let code = CountryCode.length(in: digits)
        guard !Self.isNorthAmerican(digits) || code == 3 || !gaps.contains(7) || gaps.contains(10 - code) else {
            throw .countryCodeMissing
        }
    }

    /// Checks that a North American number begins with 2 to 9, or with a 1 followed by all ten digits.
    private func checkArea() throws(PhoneNumberError) {
        guard digits.count >= 7 else {
            return
        }
        if digits[0] == UInt8(ascii: "0") || bracketed == 2 {
            throw .countryCodeMissing
        }
        if digits[0] == UInt8(ascii: "1"), digits.count < 11 {
            throw .tooShort
        }
    }
}
