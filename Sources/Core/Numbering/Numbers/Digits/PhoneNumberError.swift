/// The reason that a text is not a telephone number. The HTTP status is always 422. `description` is a sentence for the
/// user.
package enum PhoneNumberError: Error, Hashable, Sendable {
    /// The text is empty or only whitespace.
    case empty
    /// The text is longer than `NumberText.longestText` characters (Unicode scalars).
    case tooMuchText
    /// The text contains a character other than a digit, a Latin letter or telephone punctuation, such as an emoji, NUL
    /// or direction override.
    case unexpectedCharacter(Unicode.Scalar)
    /// The text has letters in place of digits. Three or more letters that complete a number ("1-800-FLOWERS") are
    /// allowed.
    case letters
    /// The text contains no number.
    case notANumber
    /// The country code does not exist.
    case invalidCountryCode
    /// A North American number lacks the 1 after the plus sign ("+201 555 0123"), or a foreign number lacks its country
    /// code ("(021) 555 0123").
    case countryCodeMissing
    /// A local number lacks its area code ("555-0123").
    case areaCodeMissing
    /// The number has fewer digits than any valid number in its country.
    case tooShort
    /// The number has more digits than any valid number in its country, or more than the 15 that E.164 allows.
    case tooLong
    /// No valid number in the country has this many digits, although shorter and longer numbers exist.
    case wrongLength
    /// The text has an extension ("ext. 5"), which is not part of a telephone number and is not stored.
    case hasExtension
    /// The text has nonzero digits after a decimal point ("12125550123.5").
    case decimals
    /// A spreadsheet converted the number to scientific notation and dropped digits ("1.2125E+10").
    case rounded
    /// A number without a country code is not in the plan of the country that it was read in.
    case notNational(country: String)
    /// A number without a country code or trunk prefix has more than one reading.
    case ambiguous(country: String)
    /// The home country's plan has not arrived yet. The text may be valid.
    case unavailable
}

extension PhoneNumberError: CustomStringConvertible {
    package var description: String {
        switch self {
        case .empty:
            "Enter a telephone number."
        case .tooMuchText:
            "A telephone number can have at most \(NumberText.longestText) characters."
        case .unexpectedCharacter(let scalar):
            "The character \(Self.name(of: scalar)) is not allowed in a telephone number."
        case .letters:
            "The number contains letters where digits are expected."
        case .notANumber:
            "This is not a telephone number."
        case .invalidCountryCode:
            "The country code does not exist. Begin with + and a country code, for example +1."
        case .countryCodeMissing:
            "The country code is missing. Begin with + and the country code: +1 in North America."
        case .areaCodeMissing:
            "The area code is missing."
        case .tooShort:
            "The number has too few digits."
        case .tooLong:
            "The number has too many digits."
        case .wrongLength:
            "The number has the wrong number of digits for its country."
        case .hasExtension:
            "Remove the extension. It is not part of the telephone number."
        case .decimals:
            "A telephone number cannot have digits after a decimal point."
        case .rounded:
            "A spreadsheet rounded the number and its last digits were lost. Format the column as text."
        case .notNational(let country):
            "The number is not valid in \(country). Check its digits, or begin with + and the country code."
        case .ambiguous(let country):
            "The number can be read in more than one way in \(country). Begin with + and the country code."
        case .unavailable:
            "The home country's numbering plan has not arrived here yet. Begin with + and the country code."
        }
    }

    /// Returns a printable ASCII character in quotes. Any other character is shown in U+0000 notation, because it may
    /// be invisible or disrupt a terminal.
    private static func name(of scalar: Unicode.Scalar) -> String {
        (" "..."~").contains(scalar) ? "\"\(scalar)\"" : FieldText.codePoint(scalar)
    }
}
