import Formats
import Numbering
import NumberingLists
import Testing

/// Number inventories exported from other systems.
struct InventoryListTests {
    private static func read(_ text: String) throws -> (list: InventoryList, rows: [ListRow<InventoryList.Entry>]) {
        let table = try ListTable<InventoryList>(Array(text.utf8))
        return (table.list, table.records.map { table.list.read($0) })
    }

    private static func entry(_ row: ListRow<InventoryList.Entry>?) -> InventoryList.Entry? {
        if case .entry(let entry) = row { entry } else { nil }
    }

    private static func time(_ text: String) -> Timestamp? { Timestamp(typed: text, day: .beginning) }

    @Test("A billing system's table is read with its own column names, and unused columns are reported")
    func columns() throws {
        let text = """
            Telephone Number;Carrier;SPID;Status;Activation Date;Losing Carrier;Port Lock;Customer ID;Caller Name;Rate Plan
            (238) 555-0101;Example Telephone;555a;In Service;2019-03-05 14:22:11;555B;yes;C-17; ANNA ;Gold
            238-555-0102;Example Telephone;555a;Ported out;;;;;;
            238-555-0103;Example Telephone;555a;Disconnected;NULL;;NULL;NULL;NULL;

            """
        let (list, rows) = try Self.read(text)
        #expect(list.unusedColumns == ["carrier", "rate plan"])
        let first = try #require(Self.entry(rows.first))
        #expect(first.number == "(238) 555-0101" && first.ocn == OCN("555A"))
        #expect(first.entry.state == .assigned && first.entry.since == Self.time("2019-03-05T14:22:11Z"))
        #expect(first.entry.portedFrom == OCN("555B") && first.entry.locks == [.carrierPort])
        let texts = Dictionary(uniqueKeysWithValues: first.entry.changes.edits.map { ($0.field.name, $0.text) })
        #expect(texts["reference"] == "C-17" && texts["cnam"] == "ANNA")
        if case .nothing = rows[1] {} else { Issue.record("a number that was ported out is another carrier's") }
        let last = try #require(Self.entry(rows.last))
        #expect(last.entry.state == .aging && last.entry.since == nil && last.entry.locks == nil)
        #expect(last.entry.changes.edits.map(\.text) == ["", ""])
    }

    @Test("An NPAC download file has no header, and its numbers count as ported unless they are deleted")
    func npac() throws {
        func record(_ number: String, _ reason: String) -> String {
            let unused = [String](repeating: "", count: 11)
            let fields = ["17", number, "2385550000", "555A", "20240131120005"] + unused + ["0", reason]
            return fields.joined(separator: "|") + "\r"
        }
        let (list, rows) = try Self.read(
            record("2385550101", "0") + record("2385550102", "1") + record("2385550103", "2")
        )
        #expect(list.unusedColumns.contains("class_dpc") && !list.unusedColumns.contains("lrn"))
        let first = try #require(Self.entry(rows.first))
        #expect(first.entry.changes.edits.map(\.text) == ["2385550000"])
        #expect(first.number == "2385550101" && first.ocn == OCN("555A") && first.entry.isPorted)
        #expect(first.entry.since == Self.time("2024-01-31T12:00:05Z"))
        #expect(rows.map { Self.entry($0)?.entry.npac?.reason } == [.new, .deleted, .modified])
    }

    @Test("An NPAC file can have optional fields and comment lines, and its invalid rows are named")
    func npacVariants() throws {
        let start = "|2385550000|555A|20240131120005|||||||||||555A|0|"
        let lines = [
            "# 4", "1|2385550101\(start)0|||2|", "2|2385550102\(start)0|||1|X123|sip:a@example.com",
            "3|2385550103\(start)7", "4|2385551\(start)0", "#4",
        ]
        let rows = try Self.read(lines.joined(separator: "\r")).rows
        #expect(rows.map { Self.entry($0)?.number } == ["2385550101", "2385550102", nil, nil])
        let fields = rows.compactMap { row -> String? in if case .wrong(let error) = row { error.field } else { nil } }
        #expect(fields == ["download_reason", "tn"])
    }

    @Test("A title above a wide inventory is not mistaken for a row of an NPAC file")
    func wideTitle() throws {
        let padding = String(repeating: ",", count: 22)
        let rows = try Self.read("Inventory,2024-01-31\(padding)\ntn,ocn\(padding)\n2385550101,555A\(padding)\n").rows
        #expect(rows.map { Self.entry($0)?.number } == ["2385550101"])
    }

    @Test(
        "An invalid cell produces an error that names it",
        arguments: [
            ("ocn", "91X"), ("state", "NY"), ("state", "ported"), ("until", "soon"), ("since", "1/2/2024"),
            ("ported", "perhaps"),
            ("ported_from", "Verizon"), ("lock", "some"), ("type", "fax"),
        ]
    )
    func cells(column: String, text: String) throws {
        guard case .wrong(let error) = try Self.read("number,\(column)\n2385550101,\(text)\n").rows.first else {
            Issue.record("\(text) is taken for \(column)")
            return
        }
        #expect(error.field == column && error.value == text)
    }

    @Test(
        "A table with no number column, an ambiguous column, or no header is rejected",
        arguments: ["ocn,state", "number,tn status,status", "2385550101,555A"]
    )
    func headings(heading: String) {
        #expect(throws: ListProblem.self) { try Self.read(heading + "\n2385550101,555A,assigned\n") }
    }

    @Test("Database date and time formats are parsed, and a maximum date means no date")
    func times() throws {
        let texts = ["2026-03-01", "20260301", "2026-03-01T00:00Z", "2026-03-01 00:00:00", "2026-03-01T01:00+01:00"]
        let text = "number,state,until\n" + texts.map { "2385550101,aging,\($0)\n" }.joined()
        #expect(try Self.read(text).rows.allSatisfy { Self.entry($0)?.entry.stateUntil == Self.time("2026-03-01") })
        let row = try Self.read("number,until\n2385550101,9999-12-31\n").rows.first
        #expect(Self.entry(row)?.entry.stateUntil == nil && Self.entry(row) != nil)
    }

    private func read(_ days: String...) throws -> [Timestamp?] {
        let text = "number,since\n" + days.map { "2385550101,\"\($0)\"\n" }.joined()
        return try Self.read(text).rows.map { Self.entry($0)?.entry.since }
    }

    @Test(
        "An unambiguous date is parsed in any format",
        arguments: [
            "2019-03-05", "2019/03/05", "2019/3/5", "05.03.2019", "5.3.2019", "5 Mar 2019", "05-MAR-2019",
            "March 5, 2019",
            "Mar 5 2019", "20190305", "2019-03-05 00:00:00", "5.3.2019 0:00",
        ]
    )
    func days(text: String) throws {
        #expect(try read(text) == [Self.time("2019-03-05")])
    }

    @Test(
        "An invalid date is rejected",
        arguments: ["43529", "31.2.2019", "5 Foo 2019", "3/5/19", "2019", "13/13/2019"]
    )
    func noDays(text: String) throws {
        #expect(try read(text) == [nil])
    }

    @Test("Dates with slashes are parsed if other rows show which part is the month, and rejected otherwise")
    func slashes() throws {
        #expect(try read("3/5/2019", "3/31/2019 0:00") == [Self.time("2019-03-05"), Self.time("2019-03-31")])
        #expect(try read("3/5/2019", "31/3/2019") == [Self.time("2019-05-03"), Self.time("2019-03-31")])
        #expect(
            try read("3/5/2019", "13.4.2019", "2019/4/13") == [nil, Self.time("2019-04-13"), Self.time("2019-04-13")]
        )
        #expect(try read("3/5/2019", "4/4/2019") == [nil, Self.time("2019-04-04")])
        #expect(try read("3/5/2019", "31/3/2019", "3/31/2019") == [nil, nil, nil])
    }
}
