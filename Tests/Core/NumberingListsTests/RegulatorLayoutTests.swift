import Formats
import Numbering
import NumberingLists
import Testing

/// Made-up rows in the layouts of regulators for which the program has no plan.
struct RegulatorLayoutTests {
    private func mapping(_ layout: PlanValue, digits: PlanValue = "9", columns: [String] = []) throws -> ColumnMapping {
        var mapping = try ColumnMapping(columns: columns, states: [])
        mapping.plan = try NumberingPlan([
            "country": "JP", "code": "81", "trunkPrefix": "0", "timeZone": "UTC",
            "numbers": ["prefix": "[1-9]", "digits": digits], "blockLists": layout,
        ])
        return mapping
    }

    /// Each row's block and its holder or availability, or the rule that it breaks.
    private func rows(_ mapping: ColumnMapping, _ lines: String...) throws -> [String] {
        let table = try ListTable<CountryBlockList>(Array(lines.joined(separator: "\n").utf8), mapping: mapping)
        return table.records.map { record in
            switch table.list.read(record) {
            case .entry(let block):
                "\(block.prefix.written.dropFirst(4)) \(block.holderName ?? block.availability.rawValue)"
            case .wrong(let error): error.rule
            case .nothing, .malformed: "-"
            }
        }
    }

    private let prefixes: PlanValue = ["prefix": "Block", "holder": "Name"]

    @Test("An area code with a first and a last number gives the length")
    func writtenLength() throws {
        let layout: PlanValue = ["prefix": "Area", "first": "From", "last": "To", "holder": "Name"]
        let list = "Area;From;To;Name\n1;3100000;3100999;A\n316;410000;410999;B\n316;0;99999;C"
        let read = try rows(mapping(layout, digits: ["8", "9"]), list)
        #expect(read.prefix(2) == ["13100xxx A", "316410xxx B"] && read[2].contains("pad: left"))
        let advice = try rows(mapping(layout), list)[0]
        #expect(advice.contains("add that length under numbers") && !advice.contains("pad: left"))
    }

    @Test("A prefix has its only usual length, or the message says what to edit")
    func usualLength() throws {
        let read = try rows(mapping(prefixes, digits: ["8", "9", "10"]), "Block,Name", "064250,A", "09012,A", "05,A")
        #expect(read.prefix(2) == ["64250xxxx A", "9012xxxxxx A"] && read[2].contains("one length under numbers"))
    }

    @Test(
        "Last digits in brackets are several blocks, whatever the layout ignores",
        arguments: [
            ("571(1-3)", ["5711", "5712", "5713"]), ("572 (3, 8-0)", ["5723", "5728", "5729", "5720"]),
            ("57[09-10]", ["5709", "5710"]), ("571(4-1)", []), ("571(1,1)", []), ("571(1-)", []), ("57(1-2)3", []),
        ] as [(String, [String])]
    )
    func alternatives(cell: String, expected: [String]) throws {
        for layout in [prefixes, prefixes.setting("ignore", "(-,)")] {
            let read = try rows(mapping(layout), "Block;Name", cell + ";A")
            #expect(read.filter { !$0.contains("give each its own row") } == expected.map { $0 + "xxxxx A" })
        }
    }

    /// Reads a list with a plan that allows every length, as a basic plan does.
    private func blocks(_ code: String, _ layout: PlanValue, _ lines: String...) throws -> [String?] {
        var mapping: ColumnMapping = ColumnMapping()
        mapping.plan = try NumberingPlan([
            "country": "ZZ", "code": .text(code), "trunkPrefix": "0", "timeZone": "UTC", "blockLists": layout,
            "numbers": ["prefix": "[1-9]", "digits": ["6", "7", "8", "9", "10", "11", "12"]],
        ])
        let table = try ListTable<CountryBlockList>(Array(lines.joined(separator: "\n").utf8), mapping: mapping)
        return try table.records.map { try table.list.entry($0)?.prefix.written }
    }

    private let ranges: PlanValue = ["first": "First", "last": "Last", "holder": "Name"]

    @Test("A country code needs no plus sign", arguments: ["381", "00381", "+381", "0", ""])
    func bareCountryCode(start: String) throws {
        let read = try blocks(
            "381",
            ranges,
            "Name,First,Last",
            "A,\(start)115550000,\(start)115550999",
            "B,\(start)215550000,\(start)215550999"
        )
        #expect(read == ["+381 115550xxx", "+381 215550xxx"])
    }

    @Test func bareCountryCodeInOtherLayouts() throws {
        #expect(try blocks("44", prefixes, "Block,Name", "442079460,A") == ["+44 2079460xxx"])
        let parts: PlanValue = ranges.setting("prefix", "Area")
        #expect(try blocks("381", parts, "Name,Area,First,Last", "A,38111,5550000,5550999") == ["+381 115550xxx"])
        let mixed = try blocks("381", ranges, "Name,First,Last", "A,381115550000,381115550999", "B,215550000,215550999")
        #expect(mixed == ["+381 115550xxx", "+381 215550xxx"])
    }

    @Test("Rows that all start like the country code are a question if both readings are as likely")
    func areaCodeLikeCountryCode() throws {
        let problem = #expect(throws: ListProblem.self) {
            try blocks("49", ranges, "Name,First,Last", "A,4921550000,4921550999")
        }
        #expect(problem?.description.contains("+49 21550xxx or +49 4921550xxx") == true)
        #expect(try blocks("49", ranges, "Name,First,Last", "A,04921550000,04921550999") == ["+49 4921550xxx"])
    }

    @Test("The holder's column can have statuses")
    func statusAsHolder() throws {
        let layout = prefixes.setting("status", "Name").setting("held", "*").setting("withheld", "Kwarantanna*")
        #expect(
            try rows(mapping(layout), "Block;Name", "570;A", "574;Kwarantanna (A)") == [
                "570xxxxxx A", "574xxxxxx withheld",
            ]
        )
    }

    @Test("A column can take the place of one that the layout names, but of no other")
    func mappedColumn() throws {
        #expect(try rows(mapping(prefixes, columns: ["Now=Name"]), "Block;Name;Now", "570;A;B") == ["570xxxxxx B"])
        #expect(throws: ListProblem.self) {
            try rows(mapping(prefixes, columns: ["Now=holderID"]), "Block;Name;Now", "570;A;B")
        }
    }

    @Test(
        "A column that may change a block has to be mapped or ignored",
        arguments: [
            ("A B C", "another holder"), ("9999 4999 9999", "part of"), ("0570009999 0570014999 0570029999", "part of"),
            ("10000 1000 10000", "part of"), ("使用中 未使用 使用中", "status"), ("ja nein ja", "status"),
            ("A B B", nil), ("9999 9999 9999", nil), ("10000 10000 10000", nil), ("9001 1200 1299", nil),
            ("2019-01-05 2020-03-04 2021-01-01", nil),
        ] as [(String, String?)]
    )
    func unusedColumn(cells: String, finding: String?) throws {
        let lines = zip(["57000;A;", "57001;B;", "57002;B;"], cells.split(separator: " ")).map { $0 + $1 }
        let bytes = Array((["Block;Name;Extra"] + lines).joined(separator: "\n").utf8)
        let (open, settled) = try (mapping(prefixes), mapping(prefixes, columns: ["Extra=ignore"]))
        if let finding {
            let problem = #expect(throws: ListProblem.self) { try ListTable<CountryBlockList>(bytes, mapping: open) }
            #expect(problem?.description.contains(finding) == true)
        } else {
            #expect(try ListTable<CountryBlockList>(bytes, mapping: open).records.count == 3)
        }
        #expect(try ListTable<CountryBlockList>(bytes, mapping: settled).records.count == 3)
    }

    @Test("An unused status matters only in the rows that would grant a block")
    func unusedStatus() throws {
        let start = "npa,nxx,ocn,Phase\n238,555,555A,Assigned\n"
        #expect(try ListTable<BlockList>(Array((start + "238,556,,Available").utf8)).records.count == 2)
        let bytes = Array((start + "238,556,555A,Reserved").utf8)
        #expect(throws: ListProblem.self) { try ListTable<BlockList>(bytes) }
        let table = try ListTable<BlockList>(bytes, mapping: ColumnMapping(columns: ["Phase=status"], states: []))
        #expect(try table.records.compactMap { try table.list.entry($0) }.count == 1)
    }

    @Test func unsupportedEncoding() {
        let error = #expect(throws: PlanError.self) { try mapping(prefixes.setting("encoding", "shift_jis")) }
        #expect(String(describing: error).contains("name any other encoding when you import"))
    }
}
