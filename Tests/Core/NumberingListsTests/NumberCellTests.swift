import Numbering
import NumberingLists
import Testing

/// A cell of the number column means the same in an import, a migration and a list.
struct NumberCellTests {
    /// The text of each row's number, or `-` if the row is skipped.
    private static func read(_ text: String, _ columns: [String] = []) throws -> [String] {
        let mapping: ColumnMapping = try ColumnMapping(columns: columns, states: [])
        let imported = try ListTable<NumberList>(Array(text.utf8), mapping: mapping)
        let texts: [String?] = try imported.records.map { try imported.list.entry($0)?.number }
        let migrated = try ListTable<InventoryList>(Array(text.utf8), mapping: mapping)
        #expect(try migrated.records.map { try migrated.list.entry($0)?.number } == texts)
        #expect(try NumberTexts.read(text, limit: 99, mapping: mapping) == texts.compactMap(\.self))
        return texts.map { $0 ?? "-" }
    }

    @Test func usersOfAPBX() throws {
        let text: String = """
            user,mobile,context,incoming
            Front Desk,2385550191,internal,2385550111
            Back Office,2385550192,internal,2385550112;2385550113
            Store Room,,internal,2385550114
            Night Guard,2385550194,internal,
            Lobby,,internal,n/a
            """
        #expect(try Self.read(text, ["incoming=number"]) == (111...114).map { "2385550\($0)" } + ["-", "-"])
    }

    @Test(arguments: [
        "2385550100, 2385550101, 2385550102", "(238) 555-0100 / (238) 555-0101 / (238) 555-0102",
        "2385550100 2385550101 2385550102", "2385550100\n2385550101\n2385550102", "2385550100-0101 | 2385550102 x4",
        "_2385550100;2385550101 & 2385550102;2385550102",
    ])
    func severalNumbers(cell: String) throws {
        #expect(
            try Self.read("Name,DID\nDesk,\"\(cell)\"", ["Name=ignore"]) == ["2385550100", "2385550101", "2385550102"]
        )
    }

    @Test(
        "No number of a cell is dropped",
        arguments: ["2385550100;555-0101", "2385550100/01", "2385550100;01", "2385550100,01", "2385550100;_238555010N"]
    )
    func partOfANumber(cell: String) throws {
        let texts: [String] = (try? Self.read("DID,Site\n\"\(cell)\",Desk")) ?? []
        #expect(texts.allSatisfy { (try? ColumnMapping().reader.number($0)) == nil })
    }

    @Test func rangeWithoutItsStart() {
        #expect(throws: FieldError.self) { try Self.read("From,To\n,2385550100") }
    }

    @Test(arguments: [" ext. 1234", " x12", "x12", " Extension 4", " (ext 12)", " #12", ";ext=1234", ", ext. 12"])
    func extensions(ending: String) throws {
        for number in ["+1 238 555 0100", "238-555-0100", "020 7946 0123"] {
            #expect(try Self.read("Number\n\"\(number + ending)\"") == [number])
            #expect(try NumberTexts.read(number + ending, limit: 9) == [number])
        }
    }
}
