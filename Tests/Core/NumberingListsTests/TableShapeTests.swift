import Formats
import Numbering
import NumberingLists
import Testing

/// Imports, migrations and lists find the same delimiter, header row and columns.
struct TableShapeTests {
    private static func mapping(_ columns: [String]) throws -> ColumnMapping {
        var mapping: ColumnMapping = try ColumnMapping(columns: columns, states: [])
        mapping.now = Timestamp(typed: "2027-01-02T12:00Z")
        return mapping
    }

    @Test(
        "A position only chooses a column",
        arguments: [
            ("Line,Site\n2385550100,Desk\n2385550101,Lab", ["1=number"]),
            ("number,Site\n2385550100,Desk\n2385550101,Lab", ["1=number"]),
            ("Line\n2385550100\n2385550101", ["1=number"]),
            ("Example, Inc.\n\nOrt;Rufnummer;Raum\nBonn;2385550100;A, B, C\nUlm;2385550101;D", ["2=number"]),
            ("From,Example Dental\nLine,Site,Room\n2385550100,Desk,1\n2385550101,Lab,2", ["1=number"]),
            ("Phone,238-555-0999\n\nSite,Number\nDesk,2385550100\nLab,2385550101", ["2=number"]),
            ("Line,Billable\n2385550100,Y\n2385550101,N", ["1=number", "Billable=ignore"]),
            ("Line,Billable\n2385550100,Y\n2385550101,N", ["Line=number", "2=ignore"]),
            (",2385550100\n,2385550101", ["2=number"]),
            ("Phone,_2385550100\nFax,_2385550101", ["2=number"]),
            ("2385550100;Smith, John, Jr.\n2385550101;Lee, Ann, MD", ["1=number"]),
            ("Low\tHigh\n2385550100\t2385550101", ["1=from", "2=to"]),
        ] as [(String, [String])]
    )
    func position(text: String, columns: [String]) throws {
        let (mapping, expected): (ColumnMapping, [String]) = (try Self.mapping(columns), ["2385550100", "2385550101"])
        let imported = try ListTable<NumberList>(Array(text.utf8), mapping: mapping)
        #expect(try imported.records.map { try imported.list.entry($0)?.number } == expected)
        let migrated = try ListTable<InventoryList>(Array(text.utf8), mapping: mapping)
        #expect(try migrated.records.map { try migrated.list.entry($0)?.number } == expected)
        #expect(try RoutedNumbers(text, limit: 9, mapping: mapping).texts == expected)
    }

    @Test("The other headings count beside a position", arguments: ["Line", "number"])
    func otherHeadings(first: String) throws {
        let text: [UInt8] = Array("\(first),Disconnect Date,LRN\n2385550100,2023-05-31,2385550999".utf8)
        let problem = #expect(throws: ListProblem.self) {
            try ListTable<NumberList>(text, mapping: Self.mapping(["1=number"]))
        }
        #expect(problem?.description.contains("disconnect date may say when service ended") == true)
        let table = try ListTable<NumberList>(text, mapping: Self.mapping(["1=number", "2=disconnect_date"]))
        #expect(table.records.first?.line == 2 && table.list.fields == [.number, .routingNumber])
    }

    @Test(
        "No row of a table without a header is lost as one",
        arguments: ["Desk,Front,555-0100\nLab,Rear,2385550101", "Desk,Front,2385550100\nPhone,Hall,"]
    )
    func noHeader(text: String) throws {
        let table = try ListTable<NumberList>(Array(text.utf8), mapping: Self.mapping(["3=number"]))
        #expect(table.records.map(\.line) == [1, 2])
    }

    @Test("An import rejects a row whose cells a stray delimiter has shifted")
    func shiftedRow() throws {
        let text: [UInt8] = Array("2385550100,Lee,7\n2385550101,Smith, John,8\n2385550102,Fox,9".utf8)
        let table = try ListTable<NumberList>(text, mapping: Self.mapping(["1=number", "2=cnam", "3=reference"]))
        #expect(table.records.map(table.list.places.fits) == [true, false, true])
    }
}
