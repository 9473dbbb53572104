import CPhoneNumber
public import Numbering

/// Parses telephone numbers in the notations that people and systems use.
///
/// The parser checks only the notation. The numbering policy decides whether a number can be assigned.
public enum PhoneNumberParser {
    /// Parses "(212) 555-0123", "1 212 555 0123", "+44 20 7946 0958", "tel:+1-212-555-0123" (RFC 3966), "1-800-FLOWERS"
    /// and any other notation that `NumberText` supports.
    ///
    /// `defaultRegion` is the ISO 3166 code of the country to assume for a number without "+". Parsing the canonical
    /// form "+1XXXXXXXXXX" or its bare digits takes well under 1 µs, and other forms take about 20 µs.
    public static func parse(
        _ text: String,
        defaultRegion: String = "US"
    ) throws(PhoneNumberError) -> TelephoneNumber {
        if let number = canonicalNANPNumber(text) ?? (defaultRegion == "US" ? dialedNANPNumber(text) : nil) {
            return number
        }
        return try parseAnyNotation(text, defaultRegion: defaultRegion)
    }

    /// The fast path: parses exactly the form "+1XXXXXXXXXX" without calling libphonenumber.
    package static func canonicalNANPNumber(_ text: String) -> TelephoneNumber? {
        guard text.utf8.count == 12, text.utf8.starts(with: "+1".utf8) else { return nil }
        return TelephoneNumber(e164: text)
    }

    /// The fast path for what switches send: the ten digits of a +1 number, with or without the 1.
    private static func dialedNANPNumber(_ text: String) -> TelephoneNumber? {
        let number = TelephoneNumber(digits: text.utf8.count == 10 ? "1" + text : text)
        return number?.nanp?.areaCode ?? 0 >= 200 ? number : nil
    }

    /// The slow path, which handles every notation.
    package static func parseAnyNotation(
        _ text: String,
        defaultRegion: String
    ) throws(PhoneNumberError) -> TelephoneNumber {
        let isNorthAmerican = defaultRegion == "US" || cphone_country_code(defaultRegion) == 1
        let written = try NumberText(text, isNorthAmerican: isNorthAmerican)
        do throws(PhoneNumberError) {
            return try number(written.plain, defaultRegion)
        } catch {
            // The user may have omitted the 1 after the plus sign. For example, digits that start with +212 (Morocco)
            // can be too short for Morocco but valid as a New York number.
            throw written.lacksNorthAmericanCode && error != .unavailable ? .countryCodeMissing : error
        }
    }

    private static func number(_ text: String, _ region: String) throws(PhoneNumberError) -> TelephoneNumber {
        var digits = ""
        let parsed = withUnsafeTemporaryAllocation(
            of: CChar.self,
            capacity: cphone_result_capacity
        ) { buffer -> cphone_parsed in
            guard let start = buffer.baseAddress else { return cphone_parsed() }
            let parsed = cphone_parse(text, text.utf8.count, region, start, buffer.count)
            digits = String(cString: start)
            return parsed
        }
        try checkStatus(parsed.status)
        try checkLength(parsed.length)
        guard let number = TelephoneNumber(digits: digits) else { throw .tooLong }
        return number
    }

    private static func checkStatus(_ status: cphone_status) throws(PhoneNumberError) {
        switch status {
        case cphone_status_ok: return
        case cphone_status_invalid_country_code: throw .invalidCountryCode
        case cphone_status_not_a_number: throw .notANumber
        case cphone_status_too_short_after_idd, cphone_status_too_short: throw .tooShort
        case cphone_status_too_long: throw .tooLong
        default: throw .unavailable
        }
    }

    private static func checkLength(_ length: cphone_length) throws(PhoneNumberError) {
        switch length {
        case cphone_length_possible: return
        case cphone_length_local_only: throw .areaCodeMissing
        case cphone_length_invalid_country_code: throw .invalidCountryCode
        case cphone_length_too_short: throw .tooShort
        case cphone_length_too_long: throw .tooLong
        default: throw .wrongLength
        }
    }
}
