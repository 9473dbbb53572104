import Numbering
import PhoneNumbers
import Testing

@Suite("Formats, places and kinds")
struct NumberFactsTests {
    private func number(_ digits: String) throws -> TelephoneNumber {
        try #require(TelephoneNumber(digits: digits))
    }

    @Test(
        "Numbers are formatted in national and international notation",
        arguments: [
            ("12125550123", "(212) 555-0123", "+1 212-555-0123"),
            ("442079460958", "+44 20 7946 0958", "+44 20 7946 0958"),
            ("390669821234", "+39 06 6982 1234", "+39 06 6982 1234"),
            ("999123456789", "+999123456789", "+999123456789"),
        ]
    )
    func formats(digits: String, national: String, international: String) throws {
        let number = try number(digits)
        #expect(PhoneNumberFormatter.national(number, home: 1) == national)
        #expect(PhoneNumberFormatter.international(number) == international)
    }

    @Test(
        "A prefix maps to a place name",
        arguments: [
            ("12125550123", "New York, NY"),
            ("12012005678", "Jersey City, NJ"),
            ("442079460958", "London"),
            ("18769261234", "Jamaica"),
            ("999123456789", nil),
        ]
    )
    func places(digits: String, place: String?) throws {
        #expect(PlaceNames.place(of: try number(digits)) == place)
    }

    @Test("Errors are sentences and never echo an unsafe character")
    func sentences() {
        let errors: [PhoneNumberError] = [
            .empty, .tooMuchText, .unexpectedCharacter("\u{202E}"), .letters, .notANumber, .invalidCountryCode,
            .countryCodeMissing, .areaCodeMissing, .tooShort, .tooLong, .wrongLength, .hasExtension, .decimals,
            .rounded, .unavailable,
        ]
        for error in errors {
            #expect(error.description.hasSuffix("."))
            #expect(error.description.utf8.allSatisfy { (0x20..<0x7F).contains($0) })
        }
        #expect(PhoneNumberError.unexpectedCharacter("#").description.contains("\"#\""))
        #expect(PhoneNumberError.unexpectedCharacter("\t").description.contains("U+0009"))
        #expect(PhoneNumberError.unexpectedCharacter("\u{1F4DE}").description.contains("U+1F4DE"))
    }
}
