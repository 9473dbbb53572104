import CPhoneNumber
public import Numbering

/// Formats numbers for display. Each call takes about 15 µs, so use the formatter for pages and command output, not for
/// bulk data.
public enum PhoneNumberFormatter {
    /// Formats a number as dialed in the country with the code `home`: "(212) 555-0123" or "020 7946 0958". Other
    /// countries' numbers keep their country code, because their national format could be mistaken for a home number.
    public static func national(_ number: TelephoneNumber, home: UInt16?) -> String {
        format(number, number.callingCode == home ? cphone_format_national : cphone_format_international)
    }

    /// Formats a number in international notation (ITU-T E.123): "+1 212-555-0123", "+44 20 7946 0958".
    public static func international(_ number: TelephoneNumber) -> String {
        format(number, cphone_format_international)
    }

    /// Falls back to "+" and the digits if libphonenumber can't parse the number, such as for an unknown country code.
    private static func format(_ number: TelephoneNumber, _ format: cphone_format) -> String {
        libraryText(about: number) { cphone_format_number($0, $1, format, $2, $3) } ?? "+" + number.digits
    }
}
