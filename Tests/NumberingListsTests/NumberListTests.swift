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

    @Test(
        "A number that a spreadsheet formatted as an amount is rejected, but dots as separators are accepted",
        arguments: [
            ("12385550110.0", false), ("238555017.0", false), ("2.38555E+09", false), ("2,38555e9", false),
            ("2385550110,00", false),
            ("238.555.0110", true), ("238555.0100", true), ("2385550110", true), ("238-555-0110", true),
        ]
    )
    func amounts(text: String, isNumber: Bool) throws {
        #expect(try Self.read("number\n\"\(text)\"\n").rows == [isNumber ? text : "number '\(text)'"])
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
