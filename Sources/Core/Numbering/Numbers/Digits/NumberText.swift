import Algorithms

/// A telephone number as entered, reduced to its intended digits.
///
/// This type parses the forms produced by people, spreadsheets and phones: `(212) 555-0123`, `212•555•0123`,
/// `212-555-O1OO` with letters in place of digits, `1-800-FLOWERS`, `12125550123.0`, `011 44 20 7946 0958` and
/// `tel:+1-212-555-0123`. This type does not check whether a number is valid in its country, which is left to
/// `NumberReader`.
package struct NumberText: Hashable, Sendable {
    /// The ASCII digits, at least one. The digits begin with the country code if `hasCountryCode` is true.
    package let digits: String
    package let hasCountryCode: Bool

    /// The maximum input length, in Unicode scalars. The longest international format has about 30 characters.
    package static let longestText = 64

    /// Parses a telephone number as it was entered.
    ///
    /// `isNorthAmerican` indicates whether a number without a country code is assumed to be North American. If
    /// `allowsExtension` is true, an extension is ignored instead of rejected, which is useful for lookups.
    ///
    /// - Throws: `PhoneNumberError` if the text is not exactly one unambiguous number.
    package init(
        _ text: String,
        isNorthAmerican: Bool = true,
        allowsExtension: Bool = false
    ) throws(PhoneNumberError) {
        // Check the byte count first. The byte count is available in constant time, so very long input is rejected
        // cheaply.
        guard text.utf8.count <= 4 * Self.longestText, text.unicodeScalars.count <= Self.longestText else {
            throw .tooMuchText
        }
        let address = TelephoneAddress(try Self.plain(text))
        var groups = NumberGroups(try SpreadsheetNumber.digits(of: address.subscriber) ?? address.subscriber)
        try groups.dropDecimals()
        guard !groups.dropExtension() && !address.hasExtension || allowsExtension else {
            throw .hasExtension
        }
        try groups.checkMarks()
        try groups.readLetters()
        var number = try DialedDigits(groups)
        if let context = address.context, !number.hasCountryCode {
            number.prepend(context)
        }
        try number.settle(isNorthAmerican: isNorthAmerican)
        digits = String(decoding: number.digits, as: UTF8.self)
        hasCountryCode = number.hasCountryCode
    }

    /// Parses a number as it is written in a plan's country, or with `nil`, without any country's dialing rules.
    package init(_ text: String, in plan: NumberingPlan?, allowsExtension: Bool = false) throws(PhoneNumberError) {
        try self.init(text, isNorthAmerican: plan?.code == 1, allowsExtension: allowsExtension)
    }

    /// Parses a number that may be written in any country's national format.
    package init?(anywhere text: String) {
        guard let number = (try? Self(text)) ?? (try? Self(text, in: nil)) else { return nil }
        self = number
    }

    /// Whether the digits would be a North American number without the plus sign, such as `+212 555 0123`.
    package var lacksNorthAmericanCode: Bool {
        hasCountryCode && DialedDigits.isNorthAmerican(Array(digits.utf8))
    }

    /// Converts the text to ASCII and strips the quoting that forces a spreadsheet cell to be text (`'`, `="..."`).
    private static func plain(_ text: String) throws(PhoneNumberError) -> [UInt8] {
        let quotes: Set<Unicode.Scalar> = ["\"", "'", "\u{2018}", "\u{2019}", "\u{201C}", "\u{201D}"]
        let isFrame = { (scalar: Unicode.Scalar) in isMargin(scalar) || quotes.contains(scalar) }
        var scalars = text.unicodeScalars.drop { $0 == "=" || isFrame($0) }.trimmingSuffix(while: isFrame)
        // Cisco's call managers escape the plus sign.
        if scalars.starts(with: "\\+".unicodeScalars) { scalars.removeFirst() }
        guard !scalars.isEmpty else {
            throw .empty
        }
        var bytes: [UInt8] = []
        for scalar in scalars {
            switch NumberCharacter(scalar) {
            case .plain(let byte): bytes.append(byte)
            case .nothing: break
            case .foreign: throw .unexpectedCharacter(scalar)
            }
        }
        return bytes
    }

    /// Whether a scalar is whitespace or invisible, which often surrounds pasted text.
    private static func isMargin(_ scalar: Unicode.Scalar) -> Bool {
        guard !scalar.properties.isWhitespace else {
            return true
        }
        guard case .nothing = NumberCharacter(scalar) else {
            return false
        }
        return true
    }
}
