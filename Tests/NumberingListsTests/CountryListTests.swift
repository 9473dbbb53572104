import Formats
import Numbering
import NumberingLists
import Testing

@Suite("Regulators' lists")
struct CountryListTests {
    private static func plan(_ code: String, digits: PlanValue, _ key: String = "blockLists", _ layout: PlanValue = [])
        throws -> NumberingPlan
    {
        try NumberingPlan([
            "country": "ZZ", "code": .text(code), "trunkPrefix": "0", "timeZone": "UTC",
            "numbers": ["prefix": "[1-9]", "digits": digits], key: layout,
        ])
    }

    /// Each row's block, holder and availability, or the column at fault.
    private func rows(_ layout: PlanValue, _ lines: [String]) throws -> [String] {
        var mapping = ColumnMapping()
        (mapping.plan, mapping.otherPlans) = (
            try Self.plan("33", digits: "9", "blockLists", layout), [try Self.plan("508", digits: "6")]
        )
        let table = try ListTable<CountryBlockList>(Array(lines.joined(separator: "\r\n").utf8), mapping: mapping)
        return table.records.map { record in
            switch table.list.read(record) {
            case .entry(let block): "\(block.prefix.written) \(block.holderName ?? "-") \(block.availability)"
            case .nothing: "skipped"
            case .wrong(let error): error.field
            case .malformed(let problem): problem
            }
        }
    }

    @Test("A reserved block is neither held nor free, and an unknown status or length is never guessed")
    func prefixes() throws {
        let layout: PlanValue = [
            "prefix": "Block", "digits": "Length", "holder": "Name", "status": "Status", "held": "Allocated",
            "closed": "Allocated (Closed)", "free": "Free", "withheld": "Reserved",
        ]
        let lines = [
            "Numbering data", "BLOCK,Status,Name,Length", "1990 0,allocated,A,9 digit numbers",
            "1990 1,Allocated(Closed),A,4+4", "",
            "1990 2,Reserved,A,(0)+9", "1990 3,Free,,", "1990 4,Requested,A,9", "1990 5,Allocated,,9",
            "1990 6,Free,,Mixed 4+4 & 4+5",
        ]
        #expect(
            try rows(layout, lines) == [
                "+33 19900xxxx A open", "+33 19901xxx A closed", "+33 19902xxxx - withheld", "+33 19903xxxx - open",
                "status", "name", "length",
            ]
        )
    }

    @Test("Whole numbers can have a trunk prefix, and belong to a territory")
    func ranges() throws {
        let layout: PlanValue = [
            "first": "From", "last": "To", "holder": "Code", "territory": "In",
            "codes": ["Here": "33", "Isles": "508", "Far": "594"],
        ]
        let lines = [
            "From;To;Code;In", "0199000000;0199000999;A;Here", "199001000;+33 1 99 00 19 99;A;here",
            "0508410000;0508419999;A;Isles",
            "3999;3999;A;Here", "0594100000;0594109999;A;Far", "0199002999;0199002000;A;Here",
            "1.99E+08;1.99E+08;A;Here",
        ]
        #expect(
            try rows(layout, lines) == [
                "+33 199000xxx A open", "+33 199001xxx A open", "+508 41xxxx A open", "skipped", "in", "from", "from",
            ]
        )
    }

    @Test("Cells are joined, also after a spreadsheet has dropped zeros, and a list needs no header")
    func joinedCells() throws {
        let joined: PlanValue = ["prefix": ["Area", "Series"], "first": "From", "last": "To", "holder": "Name"]
        #expect(
            try rows(joined, ["Area, Series, From, To, Name", "19,900,0012,0139,A ,", #"19,901,0,999,A "B","#]) == [
                "+33 199000012 to 199000139 A open", #"+33 199010xxx A "B" open"#,
            ]
        )
        let bare: PlanValue = [
            "columns": ["a", "b", "c", "d"], "separator": "#", "first": "a", "size": "b", "holder": "c", "status": "d",
            "held": "Yes", "skip": "Sub*",
        ]
        #expect(
            try rows(bare, ["199000000#100#A, Inc.#Yes", "199000000#10#B#Sub 03"]) == [
                "+33 1990000xx A, Inc. open", "skipped",
            ]
        )
    }

    @Test("A list of area codes is read in its own country, up to an end-of-file mark")
    func areaCodes() throws {
        var mapping = ColumnMapping()
        mapping.plan = try Self.plan(
            "49",
            digits: "10",
            "areaCodeLists",
            ["areaCode": "Code", "status": "Active", "open": "1", "closed": "0"]
        )
        let table = try ListTable<CountryAreaCodeList>(
            Array("Code;Active\n201;1\n02129;0\n\u{1A}".utf8),
            mapping: mapping
        )
        try #require(table.records.count == 2)
        let entries = try table.records.compactMap { try table.list.entry($0) }
        #expect(
            entries.map(\.areaCode.description) == ["49-201", "49-2129"] && entries.map(\.status) == [.open, .closed]
        )
    }

    @Test(
        "A list of numbers can be in a national format",
        arguments: [
            "020 7946 0124\n020 7946 0125\n", "02079460124\n02079460125\n", "020 7946 0124, 020 7946 0125",
            "02079460124, 02079460125",
            "Name,Number\nShop,02079460124\nDesk,02079460125\n", "020 7946 0124 to 020 7946 0125",
        ]
    )
    func nationalNumbers(text: String) throws {
        #expect(try NumberTexts.read(text, limit: 10).map { $0.filter(\.isNumber) } == ["02079460124", "02079460125"])
    }
}
