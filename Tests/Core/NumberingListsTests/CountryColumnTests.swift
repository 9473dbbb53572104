import Numbering
import NumberingLists
import Testing

/// Whatever in a row says its country decides how its number is read, or stops the write.
struct CountryColumnTests {
    private static let numbers: [String] = ["+12127361301", "+442079460123", "+525512345678"]

    /// Returns the numbers, or `nil` if an import, a migration, a lookup and a port-in all refuse the table or a row.
    private static func read(_ text: String, _ columns: [String] = [], home: NumberingPlan? = nil) throws -> [String]? {
        var mapping: ColumnMapping = try ColumnMapping(columns: columns, states: [])
        mapping.plan = home ?? mapping.plan
        func rows<List: NumberingList>(_: List.Type) throws -> [List.Entry] {
            let table = try ListTable<List>(Array(text.utf8), mapping: mapping)
            return try table.records.compactMap(table.list.entry)
        }
        let imported: [String]? = try? rows(NumberList.self).map(\.number)
        #expect((try? rows(InventoryList.self).map(\.number)) == imported)
        for use in [TableUse.lookUp, .portIn(due: nil)] {
            mapping.listUse = use
            #expect((try? RoutedNumbers(text, limit: 99, mapping: mapping).texts) == imported)
        }
        return imported
    }

    private static func table(_ heading: String, _ cells: String) -> String {
        "\(heading),Phone Number\n"
            + zip(cells.split(separator: "|"), ["2127361301", "2079460123", "5512345678"]).map { "\($0),\($1)\n" }
            .joined()
    }

    @Test(
        arguments: [
            "Country Code", "Country", "country_iso", "ISO Country Code", "Calling Code", "Intl. Prefix",
            "Country/Region",
            "Land", "Ländervorwahl", "Indicatif pays", "Código de país", "Paese", "Код страны",
        ],
        [
            "1|44|52", "+1|+44|+52", "001|0044|0052", "1.0|44.0|52.0", "US|GB|MX", "usa|gbr|mex", "U.S.A.|UK|Mexico",
            "Vereinigte Staaten|Großbritannien|Mexiko", "États-Unis|Royaume-Uni|Mexique", "EE. UU.|Reino Unido|México",
            "United States (+1)|UK +44|Mexico (MX)",
        ]
    )
    func decides(heading: String, cells: String) throws {
        #expect(try Self.read(Self.table(heading, cells)) == Self.numbers)
    }

    @Test(arguments: [
        ("44,020 7946 0123", "+442079460123"), ("44,442079460123", "+442079460123"),
        ("44,2.079460123E+09", "+442079460123"),
        ("GB,0044 20 7946 0123", "+442079460123"),
        ("GB,011 44 20 7946 0123", "+442079460123"), ("GB,+1 212 736 1301", "+1 212 736 1301"),
        ("GB,07700 900123", "+447700900123"),
        ("IT,02 1234 5678", "+390212345678"), ("DE,030 12345678", "+493012345678"), ("49,3012345678", "+493012345678"),
        ("RU,8 495 123-45-67", "+74951234567"), ("China,13800138000", "+8613800138000"),
        ("+1-876,876 555 0123", "+18765550123"),
        (",212-736-1301", "212-736-1301"), ("US,555-0101", "+1 555-0101"), ("DK,32123456 ext. 4", "+4532123456"),
    ])
    func notation(row: String, number: String) throws { #expect(try Self.read("Country,Number\n" + row) == [number]) }

    @Test(arguments: [
        "Country,From,To\nGB,2079460123,2079460124", "Country,Number\nGB,020 7946 0123 to 0124",
        "Country,Number\nGB,2079460123;2079460124", "cc,ac,sn\n44,20,79460123 to 0124",
        "Country Code,Area Code,Number\n44,20,79460123\n44,020,2079460124",
        "Country,Country Code,Number\nUK,44,2079460123\n,44,2079460124",
    ])
    func withOtherColumns(text: String) throws { #expect(try Self.read(text) == ["+442079460123", "+442079460124"]) }

    @Test func anotherHomeCountry() throws {
        let home: NumberingPlan = try NumberingPlan([
            "country": "GB", "code": "44", "trunkPrefix": "0", "timeZone": "UTC",
            "numbers": ["prefix": "[1-9]", "digits": "10"],
        ])
        #expect(
            try Self.read("Country,Number\nUS,2079460123\nGB,2079460123", home: home) == [
                "+12079460123", "+442079460123",
            ]
        )
    }

    @Test(arguments: [
        "Country,Number\nAtlantis,2079460123", "Country,Country Code,Number\nMX,44,2079460123",
        "Country,Number\nDenmark,212-736-1301", "Country,Number\nGermany,1 212 736 1301",
        "Country,Area Code,Number\nDE,30,30123456", "Country,Number\n49,4921123456",
        "Street,Country,Number\n1 High St,UK,2079460123",
    ])
    func unclear(text: String) throws { #expect(try Self.read(text) == nil) }

    @Test(
        "Under any other heading, the cells raise the question",
        arguments: ["Billing Country", "CC", "Market", "Negara", ""],
        ["1|44|52", "+1|+44|+52", "US|GB|MX", "Canada|England|Mexico"]
    )
    func asks(heading: String, cells: String) throws {
        let text: String = Self.table(heading, cells)
        #expect(try Self.read(text) == nil)
        #expect(try Self.read(text, ["1=country"]) == Self.numbers)
        #expect(try Self.read(text, ["1=ignore"])?.last == "5512345678")
    }

    @Test(arguments: ["GB,2079460123", "44,2079460123,London\n1,2127361301,Main"])
    func listWithoutHeader(text: String) {
        let problem = #expect(throws: NumberTexts.Problem.self) { try NumberTexts.read(text, limit: 9) }
        #expect(problem?.description.contains("which country") == true)
    }

    @Test(arguments: [
        ("Billing Country", "US|USA|US"), ("Monthly Fee", "30|44|52"), ("Language", "de|de|de"),
        ("Bundesstaat", "DE|DE|DE"),
        ("Area Code", "212|207|551"), ("Hinta", "30|30|30.00"),
    ])
    func harmless(heading: String, cells: String) throws {
        #expect(try Self.read(Self.table(heading, cells)) == Self.numbers.map { String($0.suffix(10)) })
    }

    @Test func customFieldKeepsItsColumn() throws {
        let field: CustomField = CustomField(name: "country", kind: .text, handling: FieldHandling(.private))
        var mapping: ColumnMapping = ColumnMapping()
        mapping.customFields = [field]
        let table = try ListTable<NumberList>(Array("Number,Country\n2079460123,GB".utf8), mapping: mapping)
        let entry = try table.list.entry(table.records[0])
        #expect(
            entry?.number == "+442079460123" && entry?.custom == [field.key: "GB"] && !CustomColumns.isReserved(field)
        )
    }
}
