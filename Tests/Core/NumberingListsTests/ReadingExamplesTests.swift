import Formats
import Numbering
import NumberingLists
import Testing

/// A preview has one example for each way in which rows were read.
struct ReadingExamplesTests {
    private func examples<List: NumberingList>(
        _: List.Type,
        _ lines: [String],
        _ mapping: ColumnMapping = ColumnMapping()
    ) throws -> [String] {
        let rows = TableRows(Array(lines.joined(separator: "\n").utf8), TableReader(List.vocabulary(mapping)))
        var reader = try ListReader<List>(rows, limit: .rows(1_000_000), mapping: mapping)
        while try reader.next() != nil {}
        return reader.examples.all.map {
            "\($0.line): \($0.written) is \($0.result)"
        }
    }

    @Test func numbers() throws {
        let lines: [String] = [
            "Country,Number", ",555-0100", ",2385550100", ",(212) 736-1000", "GB,2079460123", "UK,1614960000",
            "MX,5512345678", ",2385550200-0299", ",+1 238 555 0101 x12",
        ]
        #expect(
            try examples(NumberList.self, lines) == [
                "3: 2385550100 is +12385550100", "5: GB, 2079460123 is +442079460123",
                "7: MX, 5512345678 is +525512345678", "8: 2385550200-0299 is +12385550200 and 99 more",
                "9: +1 238 555 0101 x12 is +12385550101",
            ]
        )
    }

    @Test func lastRowOfALongFile() throws {
        let lines: [String] = ["Number"] + (0..<3_000).map { "\(2_385_550_000 + $0)" } + ["011 44 20 7946 0123"]
        #expect(try examples(InventoryList.self, lines).dropFirst() == ["3002: 011 44 20 7946 0123 is +442079460123"])
    }

    @Test(arguments: ["Number,PIN", "Please port these"])
    func listToPort(firstLine: String) throws {
        let rows: String = "\n238-555-0100,48203917\n238-555-0101,\n2385550200-0209,\n+44 20 7946 0123,"
        let list: RoutedNumbers = try RoutedNumbers(ListedPINs(firstLine + rows).text, limit: 99)
        #expect(
            list.examples.map { "\($0.line): \($0.written) is \($0.result)" } == [
                "2: 238-555-0100 is +12385550100", "4: 2385550200-0209 is +12385550200 and 9 more",
                "5: +44 20 7946 0123 is +442079460123",
            ]
        )
    }

    @Test func blocks() throws {
        var mapping: ColumnMapping = ColumnMapping()
        mapping.plan = try NumberingPlan([
            "country": "GB", "code": "44", "trunkPrefix": "0", "timeZone": "UTC",
            "numbers": ["prefix": "[1-9]", "digits": "10"], "blockLists": ["prefix": "Block", "holder": "Name"],
        ])
        #expect(
            try examples(CountryBlockList.self, ["Block,Name", "2079460,A", "1614960,B", "01134960,C"], mapping) == [
                "2: 2079460 is +44 2079460xxx", "4: 01134960 is +44 1134960xxx",
            ]
        )
        #expect(
            try examples(BlockList.self, ["npa,nxx,x,ocn", "238,555,1,9104", "238,556,2,9104", "238,557,,9104"]).count
                == 2
        )
    }
}
