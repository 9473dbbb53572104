import Formats
import Numbering
import NumberingLists
import Testing

/// How the cells of a billing file are read.
struct BillingRowTests {
    /// What `show` says about each row, `-` if it is skipped, or `!` if it is rejected.
    private static func read(
        _ heading: String,
        _ cells: [String],
        as field: String? = nil,
        custom: [CustomField] = [],
        show: (NumberList.Entry) -> String?
    ) throws -> [String?] {
        var mapping = try ColumnMapping(columns: field.map { ["\(heading)=\($0)"] } ?? [], states: [])
        (mapping.addsCustomers, mapping.customFields) = (true, custom)
        let text = "TN;\(heading)\n" + cells.map { "2385550100;\($0)\n" }.joined()
        let table = try ListTable<NumberList>(Array(text.utf8), mapping: mapping)
        return table.records.map { record in
            switch table.list.read(record) {
            case .entry(let entry): show(entry)
            case .nothing: "-"
            case .wrong, .malformed: "!"
            }
        }
    }

    @Test func states() throws {
        let state = { (entry: NumberList.Entry) in entry.values.first { $0.field == .state }?.text }
        #expect(
            try Self.read("Status", ["Active", "Barred", "Disconnected", "Ported out", "W", ""], show: state) == [
                "assigned", "suspended", "aging", "-", "!", "!",
            ]
        )
        #expect(try Self.read("Status", ["Active", ""], show: state) == ["assigned", ""])
        #expect(try Self.read("State", ["NY", "Ohio"], show: state) == [nil, nil])
        #expect(try Self.read("Status;TN Status", ["Suspended;Barred"], show: state) == ["suspended"])
        #expect(try Self.read("Status", ["On hold", "Reserved"], show: state) == ["!", "reserved"])
        #expect(try Self.read("Suspended", ["Y", "N"], as: "state", show: state) == ["suspended", "assigned"])
        #expect(try Self.read("Active", ["Y", "N"], as: "state", show: state) == ["assigned", "!"])
    }

    @Test func disconnectDates() throws {
        let cells = ["6/30/2023", "soon", "#N/A", "", "NULL", "never", "1/1/1970", "1980-01-01", "9999-12-31"]
        let days = try Self.read("End", cells, as: "disconnect_date") {
            $0.disconnectedAt.map { String($0.description.prefix(10)) }
        }
        #expect(days == ["2023-06-30", "!", "!", nil, nil, nil, nil, nil, nil])
    }

    @Test func disconnectDatesInAMigration() throws {
        var mapping = ColumnMapping()
        mapping.now = Timestamp(typed: "2027-01-02T12:00Z")
        let rows = ["2023-06-30", "2026-12-01", "2027-02-01", ""].map { "\n2385550100," + $0 }
        let table = try ListTable<InventoryList>(Array(("tn,disconnect_date" + rows.joined()).utf8), mapping: mapping)
        #expect(try table.records.map { try table.list.entry($0)?.entry.state } == [nil, .aging, .assigned, .assigned])
        let active = try ListTable<InventoryList>(
            Array("tn,status,disconnect_date\n2385550100,Active,2023-06-30".utf8),
            mapping: mapping
        )
        #expect(throws: FieldError.self) { try active.list.entry(active.records[0]) }
    }

    @Test func emailAddresses() throws {
        let cells = ["A;Front Desk <desk@garage.example>", "B;no email", "C;n/a"]
        let heading = "Account Name;Billing Email"
        #expect(
            try Self.read(heading, cells) { $0.customer.described?.customer?.mail } == [
                "desk@garage.example", nil, nil,
            ]
        )
        #expect(try Self.read(heading, cells, show: \.customer.unreadMail) == [nil, "no email", nil])
    }

    @Test func dittoMarks() throws {
        #expect(
            try Self.read("Account Name", ["Clinic", "\"\"\"\"", "Ditto"]) { $0.customer.name } == [
                "Clinic", "!", "!",
            ]
        )
    }

    @Test func pagesAndSumsOfAReport() throws {
        let text = "TN,Amount\n2385550100,5\nSubtotal,5\nTN,Amount\n2385550101,5\nGrand Total,10"
        let table = try ListTable<NumberList>(Array(text.utf8))
        #expect(try table.records.compactMap { try table.list.entry($0)?.number } == ["2385550100", "2385550101"])
    }

    @Test func decimalCommas() throws {
        let field = CustomField(
            name: "rate",
            kind: .number,
            handling: FieldHandling(.private)
        )
        let texts = try Self.read("Rate", ["12,5", "-1.200,50", "0,125", "1,200", "1,200.5"], custom: [field]) {
            $0.custom[field.key]
        }
        #expect(texts == ["12.5", "-1200.50", "0.125", "1,200", "1,200.5"])
    }

    @Test func publicFieldIsNotFilledByChance() throws {
        let field = CustomField(
            name: "category",
            kind: .text,
            handling: FieldHandling(.public)
        )
        #expect(throws: ListProblem.self) { try Self.read("Category", ["Debt"], custom: [field]) { _ in nil } }
        for (heading, target, expected) in [
            ("Category", "ignore", nil), ("Category", "category", "Debt"), (field.key, nil, "Debt"),
        ] as [(String, String?, String?)] {
            #expect(
                try Self.read(heading, ["Debt"], as: target, custom: [field]) { $0.custom[field.key] } == [expected]
            )
        }
    }
}
