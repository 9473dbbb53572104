import Numbering
import Replication
import Testing

@Suite("Parsing telephone numbers")
struct NumberReaderTests {
    /// A plan that has only its country's lengths, as `e164 country add` makes it.
    static func plan(_ region: String) throws -> NumberingPlan {
        if let plan = NumberingPlan.builtIn.named(region) { return plan }
        let known = try #require(CallingCode.of(region: region))
        let document: PlanValue = [
            "country": .text(region), "code": "\(known.code)", "timeZone": "UTC",
            "numbers": [
                "prefix": known.trunkPrefix == "0" ? "[1-9]" : "X", "digits": .list(known.lengths.map { "\($0)" }),
            ],
        ]
        return try NumberingPlan(known.trunkPrefix.map { document.setting("trunkPrefix", .text($0)) } ?? document)
    }

    private func read(_ text: String, in region: String = "US") throws -> TelephoneNumber {
        try NumberReader(plans: NumberingPlan.builtIn, home: Self.plan(region)).number(text)
    }

    @Test(
        "A text with two meanings, or a mistyped foreign number, is refused",
        arguments: [
            ("2312 5100", "DE"), ("15123456789", "DE"), ("010 65 6123 456", "JP"), ("12127361001", "CN"),
            ("96123-4567", "BR"), ("1 312 555 0123", "MX"),
        ]
    )
    func doubtful(text: String, region: String) {
        #expect(throws: PhoneNumberError.self) { try read(text, in: region) }
    }

    @Test("A plan's own dialing rules replace the program's")
    func statedRules() throws {
        let rules: PlanValue = ["exitCodes": "99", "rewrites": "20+(1)XXXXXXXX"]
        let reader = NumberReader(
            plans: [],
            home: try NumberingPlan(Self.plan("GB").document.setting("dialing", rules))
        )
        #expect(try reader.number("99 33 1 99 00 12 34").digits == "33199001234")
        #expect(try reader.number("1 0946 0124").digits == "442009460124")
    }

    @Test("The fast path agrees with the slow one", arguments: 0..<5 as Range<UInt64>, ["+1", "1", ""])
    func fastPath(seed: UInt64, prefix: String) {
        var random = SplitMix64(seed: seed)
        for _ in 0..<200 {
            let text = prefix + String(Int.random(in: 0...9_999_999_999, using: &random) + 10_000_000_000).dropFirst()
            #expect((try? read(text)) == (try? read(text + " ")), "\(text), replay with seed \(seed)")
            let (area, code, line) = (text.suffix(10).prefix(3), text.suffix(7).prefix(3), text.suffix(4))
            for grouped in ["\(area)-\(code)-\(line)", "(\(area)) \(code)-\(line)"] {
                #expect((try? read(grouped)) == (try? read(grouped + " ")), "\(grouped), replay with seed \(seed)")
            }
        }
    }

    @Test(
        "Every notation of a number yields the same key",
        arguments: [
            "+12125550123", "12125550123", "2125550123", "(212) 555-0123", "212-555-0123", "212.555.0123",
            "1 212 555 0123", "+1 (212) 555-0123", "tel:+1-212-555-0123", "TEL:+1-212-555-0123",
            "tel:212-555-0123;phone-context=+1", "tel:+1-212-555-0123;isub=1", "  212 555 0123\n",
            "\u{FF0B}\u{FF11}\u{FF12}\u{FF11}\u{FF12}\u{FF15}\u{FF15}\u{FF15}\u{FF10}\u{FF11}\u{FF12}\u{FF13}",
            "212\u{2011}555\u{2013}0123", "212\u{00A0}555\u{00A0}0123", "011 1 212 555 0123", "212-555-O123",
            "212\u{2022}555\u{2009}0123", "212\u{200F}5550123", "12125550123.0", "1.2125550123E+10",
        ]
    )
    func notations(text: String) throws {
        #expect(try read(text).digits == "12125550123")
    }

    @Test(
        "International numbers are parsed",
        arguments: [
            ("+44 20 7946 0958", "US", "442079460958"),
            ("020 7946 0958", "GB", "442079460958"),
            ("(0)30 123456", "DE", "4930123456"),
            ("+39 06 6982 1234", "US", "390669821234"),
            ("+800 1234 5678", "US", "80012345678"),
            ("0011 65 6234 5678", "AU", "6562345678"), ("010 65 6123 4567", "JP", "6561234567"),
            ("8 029 491-19-11", "BY", "375294911911"), ("+3758104157129", "US", "3758104157129"),
            ("(11) 96123-4567", "BR", "5511961234567"), ("(55) 95550-0104", "BR", "5555955500104"),
            ("0 15 11 96123-4567", "BR", "5511961234567"), ("131 2345 6789", "CN", "8613123456789"),
            ("393 123 4567", "IT", "393931234567"), ("393931234567", "IT", "393931234567"),
            ("011 15-2345-6789", "AR", "5491123456789"), ("+5215512345678", "US", "525512345678"),
            ("8 10 44 20 7946 0958", "RU", "442079460958"), ("+2290195123456", "US", "2290195123456"),
            ("876-926-1234", "JM", "18769261234"),
            ("1-800-FLOWERS", "US", "18003569377"),
            ("1 800 flowers", "US", "18003569377"),
        ]
    )
    func countries(text: String, region: String, digits: String) throws {
        #expect(try read(text, in: region).digits == digits)
    }

    @Test(
        "Errors say what is wrong",
        arguments: [
            ("", .empty),
            (" \t\n", .empty),
            ("hello", .letters),
            ("call 212-555-0123", .letters),
            ("212-555-012A3", .letters),
            ("12125550123B", .letters),
            ("---", .notANumber),
            ("+", .notANumber),
            ("7", .notANumber),
            ("+999 123 456 789", .invalidCountryCode),
            ("+0 212 555 0123", .invalidCountryCode),
            ("555-0123", .areaCodeMissing),
            ("911", .tooShort),
            ("+1 212 555", .tooShort),
            ("+1 212 555 01234", .tooLong),
            ("1-800-FLOWERSHOPS", .tooLong),
            ("+1234567890123456789012345", .tooLong),
            ("212-555-0123 ext. 5", .hasExtension),
            ("+212 555 0123", .countryCodeMissing),
            ("+2125550123", .countryCodeMissing),
            ("+201 555 0123", .countryCodeMissing),
            ("020 7946 0958", .countryCodeMissing),
            ("212555012.0", .tooShort),
            ("212-5550 fax", .letters),
            ("tel:+1-212-555-0123;ext=5", .hasExtension),
        ] as [(String, PhoneNumberError)]
    )
    func refusals(text: String, error: PhoneNumberError) {
        #expect(throws: error) { try read(text) }
    }

    @Test("Until the home country's plan arrives, a number needs its country code")
    func unknownRegion() throws {
        let reader = NumberReader(plans: NumberingPlan.builtIn, home: nil)
        #expect(throws: PhoneNumberError.unavailable) { try reader.number("2125550123") }
        #expect(try reader.number("+1 212 555 0123").digits == "12125550123")
    }

    @Test("Hostile text gives an error, quickly", arguments: HostileText.all)
    func hostile(text: HostileText) {
        #expect(throws: text.error) { try read(text.text) }
    }

    /// Generates text of up to 64 scalars from the characters that the reader treats specially. A crash fails the
    /// test.
    @Test("Random text never crashes the parser", arguments: 0..<20 as Range<UInt64>)
    func fuzz(seed: UInt64) {
        let alphabet = Array(
            "0123456789+-()[]./~*#;:=,x tel:ext phone-context ISUB\u{FF0B}\u{0661}\u{2014}".unicodeScalars
        )
        var random = SplitMix64(seed: seed)
        for _ in 0..<200 {
            var text = String.UnicodeScalarView()
            for _ in 0..<Int.random(in: 0...64, using: &random) {
                text.append(alphabet[Int.random(in: 0..<alphabet.count, using: &random)])
            }
            guard let number = try? read(String(text)) else { continue }
            #expect((1...15).contains(number.digits.utf8.count), "replay with seed \(seed)")
        }
    }
}

/// A malicious input and its expected error.
struct HostileText: CustomTestStringConvertible, Sendable {
    let testDescription: String
    let text: String
    let error: PhoneNumberError

    static let all: [HostileText] = [
        HostileText(testDescription: "10,000 digits", text: String(repeating: "1", count: 10_000), error: .tooMuchText),
        HostileText(testDescription: "10,000 spaces", text: String(repeating: " ", count: 10_000), error: .tooMuchText),
        HostileText(testDescription: "65 digits", text: String(repeating: "2", count: 65), error: .tooMuchText),
        HostileText(testDescription: "64 digits", text: String(repeating: "2", count: 64), error: .tooLong),
        HostileText(
            testDescription: "one character of 10,000 scalars",
            text: "2" + String(repeating: "\u{0301}", count: 10_000),
            error: .tooMuchText
        ),
        HostileText(testDescription: "emoji", text: "\u{1F4DE}2125550123", error: .unexpectedCharacter("\u{1F4DE}")),
        HostileText(testDescription: "NUL first", text: "\02125550123", error: .unexpectedCharacter("\0")),
        HostileText(testDescription: "NUL in the middle", text: "+1212\05550123", error: .unexpectedCharacter("\0")),
        HostileText(
            testDescription: "right-to-left override",
            text: "\u{202E}3210555212",
            error: .unexpectedCharacter("\u{202E}")
        ),
        HostileText(
            testDescription: "line break",
            text: "2125550123\r\nX-Header: 1",
            error: .unexpectedCharacter("\r")
        ),
        HostileText(testDescription: "SQL", text: "2125550123'; DROP TABLE", error: .unexpectedCharacter("'")),
        HostileText(testDescription: "service code", text: "*67 2125550123", error: .unexpectedCharacter("*")),
        HostileText(testDescription: "markup", text: "<b>2125550123</b>", error: .unexpectedCharacter("<")),
    ]
}
