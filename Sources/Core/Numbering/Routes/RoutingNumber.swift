extension TelephoneNumber {
    /// Parses a location routing number (LRN), either as `+12125550000` or as ten digits in NPAC format.
    ///
    /// An LRN has the form of a telephone number and identifies a switch. Returns `nil` if the text is not a valid LRN.
    /// Outside +1, it can be as short as a routing prefix. Source: RFC 4694, section 5.1.
    public init?(routing text: String) {
        guard let written = try? NumberText(text) else {
            return nil
        }
        // A letter in a routing prefix must not be read as the digit that it resembles.
        guard
            written.digits.utf8.count >= 10
                || !text.utf8.drop(while: { !FieldText.isDigit($0) }).contains(where: FieldText.isLetter)
        else { return nil }
        let isNational = !written.hasCountryCode && written.digits.utf8.count == 10
        guard let number = TelephoneNumber(digits: (isNational ? "1" : "") + written.digits),
            number.digitCount >= number.countryCode.utf8.count + 3,
            written.hasCountryCode || number.hasCountryCodeOne,
            !number.hasCountryCodeOne || DialedDigits.isNorthAmerican(Array(number.digits.utf8.dropFirst()))
        else {
            return nil
        }
        self = number
    }

    /// Returns this LRN unless the number is in another country, whose switches can't reach it.
    func asDefault(for number: TelephoneNumber) -> TelephoneNumber? { callingCode == number.callingCode ? self : nil }

    /// Whether this LRN is too short to be anything but a routing prefix.
    package var isShortLRN: Bool { value < 1_000_000 }

    /// Refuses an LRN for a country's numbers that has no country code, and would be read as another country's.
    package static func requireCountryCode(inLRN text: String?, for code: UInt16?, field: String = "routingNumber")
        throws(FieldError)
    {
        guard code != 1, let text, !text.contains("+"), TelephoneNumber(routing: text) != nil,
            (try? NumberText(text))?.digits.utf8.count == 10
        else { return }
        throw FieldError(
            field: field,
            value: text,
            rule: "must begin with + and its country code, or it would be read as a +1 number"
        )
    }

    /// The format requirement, for error messages.
    public static let routingRule =
        "must be an LRN (the telephone number that identifies a switch), such as +12125550000, or a country code and "
        + "the digits of a routing prefix, such as +49 451 for D451"
}
