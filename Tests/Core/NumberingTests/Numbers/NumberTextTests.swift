import Numbering
import Replication
import Testing

@Suite("Numbers as people write them")
struct NumberTextTests {
    /// The digits, with a leading plus sign if a country code was given, or the error.
    private func reading(_ text: String, isNorthAmerican: Bool = true) -> Result<String, PhoneNumberError> {
        Result { () throws(PhoneNumberError) in try NumberText(text, isNorthAmerican: isNorthAmerican).plain }
    }

    @Test(
        "Look-alike letters next to digits are read as digits, and words are converted to keypad digits",
        arguments: [
            ("212-555-O1OO", "2125550100"), ("212-555-01OO", "2125550100"), ("2l2-555-0l23", "2125550123"),
            ("l 212 555 0123", "12125550123"), ("I-212-555-0123", "12125550123"), ("212-555-OOOO", "2125550000"),
            ("1-8OO-FLOWERS", "18003569377"), ("1-800-flowers", "18003569377"), ("1-800-I-LOVE-NY", "18004568369"),
            ("212-42-PIZZA", "2124274992"), ("1-800-225-5ATT", "18002255288"), ("1-800-OIL-4321", "18006454321"),
            ("+44 800 PIZZA", "+4480074992"), ("1 800 GO FEDEX", "18004633339"), ("1800FLOWERS", "18003569377"),
        ]
    )
    func letters(text: String, digits: String) {
        #expect(reading(text) == .success(digits))
    }

    @Test(
        "Letters that are not part of the number are rejected",
        arguments: [
            "212-5550 fax", "(212) 5550 fax", "2125550 fax", "2125550fax", "1 212-5550 FAX", "212-555-0123 mobile",
            "+49 30 123456 fax", "+44 20 7946 fax", "212-555-01A3", "call 212-555-0123", "hello", "212-555-XXXX",
            "NXX-NXX-XXXX", "1-800-lol-1234", "212 555 0123 or 0124", "212-736-lO2S", "212-736-2lOS",
            "2l2736SlOO",
        ]
    )
    func notes(text: String) {
        #expect(reading(text) == .failure(.letters))
    }

    @Test(
        "Invisible characters and all kinds of whitespace are ignored",
        arguments: [
            "\u{202A}+1 (212) 555-0123\u{202C}", "\u{200B}12125550123", "\u{FEFF}1 212 555 0123",
            "+1\u{2060}2125550123",
            "\u{2068}+1 212 555 0123\u{2069}", "+1\u{AD}212\u{AD}5550123", "+1212\u{200F}5550123",
            "+1\u{2022}212\u{2022}555\u{2009}0123", "+1·212·555·0123", "+1\u{A0}212\u{202F}555\u{2011}0123",
            "+1 212–555—0123", "+1.212.555.0123", "+1 [212] 555/0123", "+1_212_555_0123", "+1 212, 555, 0123",
            "\u{FF0B}\u{FF11} \u{FF08}\u{FF12}\u{FF11}\u{FF12}\u{FF09}\u{FF15}\u{FF15}\u{FF15}\u{FF0D}0123",
            "+1 ٢١٢ ٥٥٥ ٠١٢٣", "1\u{FE0F}\u{20E3}2125550123", "'+12125550123", "=\"+12125550123\"",
            "\"+1 212 555 0123\"",
            "\u{201C}+1 212 555 0123\u{201D}", " \t+12125550123\r\n", "tel:+1-212-555-0123", "Tel. +1 212 555 0123",
            "tel:212-555-0123;phone-context=+1", "tel:+1-212-555-0123;isub=1", "(+1) 212 555 0123", "++1 212 555 0123",
        ]
    )
    func marks(text: String) {
        #expect([.success("+12125550123"), .success("12125550123")].contains(reading(text)), "\(reading(text))")
    }

    @Test(
        "The error names a character that is invalid in a number",
        arguments: [
            ("\u{202E}3210555212", "\u{202E}"), ("\u{1F4DE}2125550123", "\u{1F4DE}"), ("*67 2125550123", "*"),
            ("#31#2125550123", "#"), ("212:555:0123", ":"), ("2125550123'; DROP TABLE", "'"), ("212\0 5550123", "\0"),
            ("212-555-012e\u{301}", "\u{301}"), ("212-41\u{41E}-0100", "\u{41E}"), ("2125550123; 2125550124", ";"),
            ("+12125550123 +12125550124", "+"), ("2125550123\r\nX-Header: 1", "\r"),
        ] as [(String, Unicode.Scalar)]
    )
    func foreign(text: String, scalar: Unicode.Scalar) {
        #expect(reading(text) == .failure(.unexpectedCharacter(scalar)))
    }

    @Test(
        "Extensions are rejected, except in lookups, which ignore them",
        arguments: [
            "212-555-0123 ext. 7", "212-555-0123 x7", "212-555-0123x7", "212-555-0123, ext 7", "212-555-0123 #7",
            "212-555-0123,7", "(212) 555-0123 poste 7", "212-555-0123 Extension: 7", "tel:212-555-0123;ext=7",
            "212-555-0123;7",
        ]
    )
    func extensions(text: String) throws {
        #expect(reading(text) == .failure(.hasExtension))
        #expect(try NumberText(text, allowsExtension: true).plain == "2125550123")
    }

    @Test(
        "A missing country code produces an error that asks for one",
        arguments: [
            "+201 555 0123", "+(201) 555-0123", "+201-555-0123", "+201 5550123", "+701 555 0123", "011 201 555 0123",
            "(21) 2345-6789", "020 7946 0958", "01 23 45 67 89", "0114 960 0123", "0123456789",
        ]
    )
    func missingCountryCode(text: String) {
        #expect(reading(text) == .failure(.countryCodeMissing))
    }

    @Test(
        "International numbers keep their country code, however it is dialed",
        arguments: [
            ("+20 155 50144", "+2015550144"), ("+2015550144", "+2015550144"), ("+20 1 555 0144", "+2015550144"),
            ("+354 555 1234", "+3545551234"), ("+45 22 34 56 78", "+4522345678"),
            ("011 44 20 7946 0958", "+442079460958"),
            ("00442079460958", "+442079460958"), ("+0044 20 7946 0958", "+442079460958"),
            ("+011 44 20 7946 0958", "+442079460958"), ("+44 +44 20 7946 0958", "+442079460958"),
            ("011 1 212 555 0123", "+12125550123"), ("001-212-555-0123", "+12125550123"),
        ]
    )
    func abroad(text: String, plain: String) {
        #expect(reading(text) == .success(plain))
    }

    @Test(
        "A doubled leading 1 counts once",
        arguments: [
            "+1 1 212 555 0123", "1 1 212 555 0123", "+1 +1 212 555 0123", "1 +1 212 555 0123", "+1+2125550123",
            "1+212-555-0123", "+1 (1) 212 555 0123",
        ]
    )
    func doubledCountryCode(text: String) {
        #expect([.success("+12125550123"), .success("12125550123")].contains(reading(text)), "\(reading(text))")
    }

    @Test(
        "A number reformatted by a spreadsheet is accepted if no digit was lost",
        arguments: [
            ("12125550123.0", .success("12125550123")), ("2125550123.00", .success("2125550123")),
            ("12125550123,0", .success("12125550123")), ("12,125,550,123.00", .success("12125550123")),
            ("12.125.550.123,00", .success("12125550123")), ("12 125 550 123,0", .success("12125550123")),
            ("2,125,550,123", .success("2125550123")), ("+12125550123.0", .success("+12125550123")),
            ("1.2125550123E+10", .success("12125550123")), ("1,2125550123e10", .success("12125550123")),
            ("1.21255501230E+10", .success("12125550123")),
            ("1.21256E+10", .failure(.rounded)), ("1.212555012E+10", .failure(.rounded)),
            ("12125550123.5", .failure(.decimals)), ("1212555012.3", .failure(.decimals)),
            ("1.21255501235E+10", .failure(.decimals)),
            // A digit is missing, and the digits after the decimal point must not replace it.
            ("212555012.0", .success("212555012")), ("1212555012.0", .failure(.tooShort)),
            ("212555.0123", .success("2125550123")), ("1212555.0123", .success("12125550123")),
        ] as [(String, Result<String, PhoneNumberError>)]
    )
    func spreadsheets(text: String, expected: Result<String, PhoneNumberError>) {
        #expect(reading(text) == expected)
    }

    @Test(
        "Invalid numbers are rejected with a reason",
        arguments: [
            ("", .empty), (" \t\n", .empty), ("\u{200B}", .empty), ("---", .notANumber), ("+", .notANumber),
            ("212+", .notANumber), ("1 212 555", .tooShort),
            (String(repeating: "1", count: 65), .tooMuchText), (String(repeating: " ", count: 10_000), .tooMuchText),
        ] as [(String, PhoneNumberError)]
    )
    func refusals(text: String, error: PhoneNumberError) {
        #expect(reading(text) == .failure(error))
    }

    @Test("Numbers in other countries can start with 0")
    func otherRegion() {
        #expect(reading("020 7946 0958", isNorthAmerican: false) == .success("02079460958"))
        #expect(reading("(0)30 123456", isNorthAmerican: false) == .success("030123456"))
        #expect(reading("0113 496 0000", isNorthAmerican: false) == .success("01134960000"))
    }

    /// Whatever appears between a number's digits, the result is either that number or an error.
    @Test("Characters between digits never produce a different number", arguments: 0..<50 as Range<UInt64>)
    func neverAnother(seed: UInt64) {
        var random = SplitMix64(seed: seed)
        let marks = [" ", "-", ".", "\u{2022}", "\u{200B}", ")", "(", "/", ",", "+", "#", "", "", "", "", "\u{202F}"]
        for _ in 0..<100 {
            let digits = "1" + (0..<10).map { _ in "\(Int.random(in: 2...9, using: &random))" }.joined()
            let text = "+" + digits.map { "\($0)" + (marks.randomElement(using: &random) ?? "") }.joined()
            guard let number = try? NumberText(text) else { continue }
            #expect(number.plain == "+" + digits, "\(text), replay with seed \(seed)")
        }
    }
}

extension NumberText {
    fileprivate var plain: String { (hasCountryCode ? "+" : "") + digits }
}
