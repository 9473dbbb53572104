import Numbering
import Testing

struct FieldEditTests {
    static let long = String(repeating: "x", count: 10_000)

    @Test(
        "Valid values are stored unchanged",
        arguments: [
            (.cnam, "JANE DOE"), (.cnam, "A"), (.cnam, "FIFTEEN CHARS 1"), (.cnam, "ACME  "), (.cnam, "~!"),
            (.locationZIP, "10025"), (.locationZIP, "10025-1234"), (.locationZIP, "K1A0B1"), (.locationZIP, "K1A 0B1"),
            (.location, "New York, NY 10025, USA"), (.location, "Montréal, QC"),
            (.otc, "012345"), (.rao, "036"), (.rao, "A36"), (.bsp, "9104"), (.bsp, "Billing Partners Ltd."),
            (.collect, "allow"), (.collect, "deny"), (.altSPID, "073H"),
            (.serviceIndicator, "00"), (.serviceIndicator, "93"),
            (.type, "mobile"), (.type, "landline"), (.type, "voip"), (.type, "tollfree"), (.type, "nongeographic"),
            (.businessClass, "residential"), (.businessClass, "business"),
            (.notes, "two\nlines\tand a tab"), (.notes, "👩‍👩‍👧 مرحبا"), (.notes, String(repeating: "é", count: 1000)),
            (.tags, "a,b"), (.tags, "vip"), (.reference, "B-4711/é"), (.customer, "9104-00000007"),
            (.reference, String(repeating: "é", count: 64)),
            (.reachability, "100 10 sip sip:+12125550123@carrier-a.example"),
            (.reachability, "1 2 sip sip:a | 1 3 email:mailto mailto:a@b"),
        ] as [(NumberField, String)]
    )
    func good(field: NumberField, text: String) throws {
        #expect(try applied(field, text).text(of: field) == text)
    }

    @Test(
        "Some values are normalized",
        arguments: [
            (.routingNumber, "2125550000", "+12125550000"), (.routingNumber, "+1 (212) 555-0000", "+12125550000"),
            (.routingNumber, "+44 20 7946 0958", "+442079460958"),
            (.reachability, #"sip:a!b\c"d@x"#, "100 10 sip sip:a%21b%5Cc%22d@x"),
        ] as [(NumberField, String, String)]
    )
    func canonical(field: NumberField, text: String, written: String) throws {
        #expect(try applied(field, text).text(of: field) == written)
    }

    @Test("An empty value clears the field", arguments: NumberField.allCases.filter { $0.editors != .registry })
    func clearing(field: NumberField) throws {
        var record = Fixture.record()
        record.otc = "012345"
        let command = UpdateNumber(
            context: Fixture.context(),
            number: Fixture.number,
            changes: try NumberChanges([field.name: ""]),
            gusi: Fixture.nextGUSI
        )
        let written = try #require(command.decide(current: record, version: 1).written)
        #expect(written.text(of: field) == nil)
    }

    @Test(
        "Invalid values are rejected with the field and the rule",
        arguments: [
            (.cnam, [" JANE", "SIXTEEN CHARS 12", "JOSÉ", "📞", "A\u{7}", "A\nB", "A\u{200F}B", "Ａ", "\u{7F}"]),
            (
                .locationZIP,
                [
                    "1002", "100255", "10025-", "10025-123", "10025 1234", "K1A-0B1", "K1A  0B1", "K11 0B1",
                    "١٠٠٢٥",
                ]
            ),
            (
                .location,
                ["a\u{0}", "a\nb", "\u{202E}YN", "a\u{2066}b", "a\u{FEFF}b", String(repeating: "x", count: 101)]
            ),
            (.otc, ["12345", "1234567", "12345a", " 12345", "-12345", "12345.0"]),
            (.rao, ["03", "0366", "03-", "é36"]),
            (.bsp, [String(repeating: "x", count: 41), "a\u{1B}[0m"]),
            (.collect, ["yes", "allow "]),
            (.altSPID, ["73H", "073HH", "910.0", "9.1E+03", "9104.5", "4.00E+10"]),
            (.serviceIndicator, ["0", "01", "000", "POTS"]),
            (.type, ["cell", "fax"]),
            (.businessClass, ["private"]),
            (
                .routingNumber,
                ["0", "12", "555-0000", "+11234567890", "+1212555000", "sip:a@b", "2125550000 x1", "442079460958"]
            ),
            (.reference, [String(repeating: "x", count: 65), "a\nb", "a\tb", "a\u{202E}b"]),
            (
                .notes,
                [
                    String(repeating: "x", count: 1001), String(repeating: "👍", count: 1001), "a\u{0}b", "a\u{202E}b",
                    "a\u{2028}b", "\r",
                ]
            ),
            (
                .tags,
                [
                    "a b", "a;b", "é", String(repeating: "x", count: 41),
                    (0..<21).map { "t\($0)" }.joined(separator: ","), "a,\u{202E}b",
                ]
            ),
            (
                .reachability,
                [
                    "sip", "sip:", ":a", "100 sip sip:a", "100 10 SIP sip:a", "70000 1 sip sip:a", "-1 1 sip sip:a",
                    "sip:a |", "sip:a | | sip:b", "sip:é", "1a:b:c d", "sip:a\nsip:b",
                    "sip:" + String(repeating: "x", count: 197),
                    Array(repeating: "sip:a", count: 11).joined(separator: "|"),
                ]
            ),
        ] as [(NumberField, [String])]
    )
    func bad(field: NumberField, texts: [String]) {
        for text in texts + [Self.long] {
            let error = thrown { () throws(FieldError) in try FieldEdit(field, text: text) }
            #expect(error?.field == field.name, "\(text.prefix(50))")
            #expect(error?.rule.isEmpty == false)
        }
    }

    @Test(
        "A rejected caller name comes with the reason and a suggested valid name",
        arguments: [
            ("JOSÉ", "\"É\"", "JOSE"), ("JOSE\u{301}", "U+0301", "JOSE"), ("JANE\tDOE", "U+0009", "JANE DOE"),
            ("Straße 4", "\"ß\"", "Strasse 4"),
            ("ŁÓDŹ–ØST", "\"Ł\"", "LODZ-OST"), ("A\u{200B}B", "U+200B", "AB"), (" JANE", "space", "JANE"),
            ("SIXTEEN CHARS 12", "not 16", "SIXTEEN CHARS"), ("DONAUDAMPFSCHIFFAHRT", "not 20", "DONAUDAMPFSCHIF"),
            ("山田 A", "\"山\"", "A"),
        ]
    )
    func callerName(name: String, culprit: String, suggestion: String) throws {
        let error = try #require(thrown { () throws(FieldError) in try FieldEdit(.cnam, text: name) })
        #expect(
            error.rule.contains(culprit) && error.rule.hasSuffix("; try \"\(suggestion)\""),
            "\(error.rule)"
        )
        #expect(try applied(.cnam, suggestion).cnam == suggestion)
    }

    @Test(
        "Common ways of writing a value are interpreted as intended",
        arguments: [
            (.cnam, "O’BRIEN–SONS", "O'BRIEN-SONS"), (.cnam, "“ACME”", "\"ACME\""),
            (.cnam, "JANE\u{A0}DOE", "JANE DOE"),
            (.locationZIP, "k1a 0b1", "K1A 0B1"), (.locationZIP, "10025.0", "10025"),
            (.locationZIP, "１００２５", "10025"),
            (.altSPID, "073h", "073H"), (.altSPID, "9104.0", "9104"), (.altSPID, "9.104E+03", "9104"),
            (.rao, "a36", "A36"), (.otc, "012345.0", "012345"),
            (.type, "Mobile", "mobile"), (.collect, "ALLOW", "allow"), (.notes, "first\u{A0}floor", "first floor"),
        ] as [(NumberField, String, String)]
    )
    func asPeopleWrite(field: NumberField, text: String, meant: String) throws {
        #expect(try applied(field, text).text(of: field) == meant)
    }

    @Test("No name is suggested if nothing readable remains")
    func unreadableCallerName() throws {
        let error = try #require(thrown { () throws(FieldError) in try FieldEdit(.cnam, text: "山田") })
        #expect(!error.rule.contains("; try "))
    }

    @Test("Combining marks cannot be used to exceed a length limit")
    func combiningMarks() {
        // Few enough bytes for the limit, too many scalars.
        let short = "a" + String(repeating: "\u{301}", count: 150)
        let long = "a" + String(repeating: "\u{301}", count: 1500)
        #expect(short.count == 1)
        #expect(thrown { () throws(FieldError) in try FieldEdit(.location, text: short) } != nil)
        #expect(thrown { () throws(FieldError) in try FieldEdit(.notes, text: long) } != nil)
    }

    @Test(
        "Fields that the holder does not own cannot be changed",
        arguments: NumberField.allCases.filter { $0.editors == .registry }
    )
    func registryFields(field: NumberField) {
        for text in ["", "1234", "+12125550123"] {
            let error = thrown { () throws(FieldError) in try FieldEdit(field, text: text) }
            #expect(error?.field == field.name)
        }
    }

    @Test("An unknown field is refused", arguments: ["", "CNAM", "cnam ", "locationZIP", "🎉", long])
    func unknown(name: String) {
        let error = thrown { () throws(FieldError) in try NumberChanges([name: "A", "cnam": "B"]) }
        #expect(error?.rule == "is not a field of a number")
        #expect((error?.field.count ?? 0) <= 43)
    }

    @Test("An error shows the start of the value, with invisible characters escaped")
    func excerpt() {
        let error = thrown { () throws(FieldError) in try FieldEdit(.cnam, text: "A\u{202E}\n" + Self.long) }
        #expect(error?.value == "A\\u{202e}\\u{a}" + String(repeating: "x", count: 37) + "...")
    }

    @Test(
        "An error never shows a secret or a value that might be one",
        arguments: ["pin", "password", "accesscode", "passwrd"]
    )
    func secrets(name: String) {
        let error = thrown { () throws(FieldError) in try NumberChanges([name: "480215"]) }
        #expect(error?.value == "")
        #expect("\(String(describing: error))".contains("480215") == false)
    }

    @Test("Tags are sorted and deduplicated")
    func tags() throws {
        #expect(try applied(.tags, "b, a,b,,c").tags == ["a", "b", "c"])
        let twenty = (10..<30).map { "t\($0)" }
        #expect(try applied(.tags, twenty.joined(separator: ",")).tags == twenty)
    }

    @Test("Reachability entries are sorted, and a bare URI is accepted")
    func reachability() throws {
        let text = "200 1 sip sip:b|mailto:a@b.example | 100 5 sip sip:a"
        let entries = try applied(.reachability, text).reachability
        #expect(
            entries.map(\.description) == ["100 5 sip sip:a", "100 10 mailto mailto:a@b.example", "200 1 sip sip:b"]
        )
    }

    @Test("The delivered caller name is uppercase, and the entered name is kept as typed")
    func deliveredName() throws {
        let record = try applied(.cnam, "Jane Doe")
        #expect(record.cnam == "Jane Doe")
        #expect(record.deliveredCNAM == "JANE DOE")
    }

    @Test("Edits are in field order, regardless of dictionary order")
    func order() throws {
        let changes = try NumberChanges(["tags": "a", "cnam": "A", "rao": "036", "otc": "012345"])
        #expect(changes.edits.map(\.field) == [.cnam, .otc, .rao, .tags])
    }

    private func applied(_ field: NumberField, _ text: String) throws -> NumberRecord {
        var command = Fixture.allocation()
        command.changes = try NumberChanges([field.name: text])
        return try #require(command.decide(current: nil, version: 0).written)
    }
}
