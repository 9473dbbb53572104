import Formats
import Numbering
import NumberingLists
import Testing

/// Inventories of numbers.
struct NumberListTests {
    private static func read(_ text: String) throws -> (list: NumberList, rows: [String]) {
        let table = try ListTable<NumberList>(Array(text.utf8))
        let rows = table.records.map { record in
            switch table.list.read(record) {
            case .entry(let entry): entry.values.map(\.text).joined(separator: " ")
            case .nothing: "-"
            case .malformed(let problem): problem
            case .wrong(let error): "\(error.field) '\(error.value)'"
            }
        }
        return (table.list, rows)
    }

    @Test("Columns match field names in any case, or other systems' names, and unused columns are reported")
    func columns() throws {
        let text =
            "TN;Carrier;OCN;Caller Name;Location Zip;Type;Reason;PIN\n+12385550112;Example;555a; ANNA ;10025;Mobile;x;1234\n"
        let (list, rows) = try Self.read(text)
        #expect(list.fields == [.number, .ocn, .cnam, .locationZIP, .type])
        #expect(list.unusedColumns == ["carrier", "pin"])
        #expect(list.secretColumns == ["pin"])
        #expect(rows == ["+12385550112 555A ANNA 10025 mobile"])
    }

    @Test("A range has one row for each number, with the same values and line")
    func ranges() throws {
        let text = "From,To,Caller name\n2385550100,0101,SALES\n2385550110-11,,HELP\n2385550120,,FAX\n2385550131,30,X\n"
        #expect(
            try Self.read(text).rows == [
                "2385550100 SALES", "2385550101 SALES", "2385550110 HELP", "2385550111 HELP", "2385550120 FAX",
                "number '2385550131 to 30'",
            ]
        )
        #expect(try ListTable<NumberList>(Array(text.utf8)).records.map(\.line) == [2, 2, 3, 3, 4, 5])
        #expect(throws: ListProblem.tooManyRows(limit: 5)) { try ListTable<NumberList>(Array(text.utf8), limit: 5) }
    }

    @Test("A formula's error is not imported as text")
    func formulaErrors() throws {
        let text = "number,cnam\n2385550100,#N/A\n2385550101,#1 PIZZA\n"
        #expect(try Self.read(text).rows == ["cnam '#N/A'", "2385550101 #1 PIZZA"])
    }

    @Test("Whitespace and invisible characters around a number are ignored")
    func marks() throws {
        let text = "number,ocn\n\u{202A}+1 (238) 555-0124\u{202C},555A\n\u{200B}2385550125\u{A0},555A\n"
        #expect(try Self.read(text).rows == ["+1 (238) 555-0124 555A", "2385550125 555A"])
    }

    @Test(
        "A list without numbers, or with two columns of them, is refused",
        arguments: ["cnam,ocn", "number,phone", "number,number"]
    )
    func headings(heading: String) {
        #expect(throws: ListProblem.self) { try Self.read(heading + "\n") }
    }
}
