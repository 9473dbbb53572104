import Numbering
import NumberingLists
import Testing

/// What becomes of a table that has an unused column. The files are made up.
struct ColumnJudgeTests {
    private enum Verdict {
        case loads
        case stops
    }

    /// Makes a table from a column such as `Plan|Gold|Basic`, with a number in front of each cell.
    private static func table(_ column: String, under heading: String = "Phone Number") -> String {
        column.split(separator: "|", omittingEmptySubsequences: false).enumerated()
            .map { ($0 == 0 ? heading : "\(2_385_550_100 + $0)") + ",\($1)\n" }.joined()
    }

    private static func verdict(
        _ text: String,
        _ use: TableUse = .numberImport,
        columns: [String] = [],
        addsCustomers: Bool = false
    ) throws -> Verdict {
        var mapping = try ColumnMapping(columns: columns, states: [])
        (mapping.now, mapping.listUse, mapping.addsCustomers) = (
            Timestamp(typed: "2027-01-02T12:00Z"), use, addsCustomers
        )
        do {
            switch use {
            case .numberImport: _ = try ListTable<NumberList>(Array(text.utf8), mapping: mapping)
            case .migration: _ = try ListTable<InventoryList>(Array(text.utf8), mapping: mapping)
            default: _ = try RoutedNumbers(text, limit: 100, mapping: mapping)
            }
            return .loads
        } catch {
            return .stops
        }
    }

    private static func expect(_ verdict: Verdict, _ column: String, _ uses: TableUse...) throws {
        let heading = column.prefix { $0 != "|" }
        for use in uses {
            #expect(try Self.verdict(table(column), use) == verdict, "\(use)")
            #expect(
                try Self.verdict(table(column), use, columns: ["\(heading.isEmpty ? "2" : heading)=ignore"]) == .loads,
                "\(use)"
            )
        }
    }

    @Test(arguments: [
        "Disconnect Date|2023-06-30|", "Cease Dt|30/06/23|NULL", "End Date|6/3/2023|12/31/9999",
        "Gekündigt am|30.06.2023|",
        "Fecha de baja|20230630|", "Service Number|2385550777", "Estado|Activo|Baja", "Aktiv|ja|nein", "Suspended|N|Y",
        "Term Date||2026-12-01", "is_deleted|0|1",
    ])
    func veryLikelyWrong(column: String) throws { try Self.expect(.stops, column, .numberImport, .migration) }

    @Test(arguments: [
        "Päättyi|30.6.2023|", "終了日|2023年6月30日|", "|2023-06-30|", "Contract End|2023-06-30|", "Disconnect Date|45107|",
        "Liittymä|2385550777", "Billable|Y|N", "Czynny|tak|nie", "Gone|x|", "Tila|käytössä|suljettu|käytössä", "Cd|A|D",
    ])
    func possiblyWrong(column: String) throws { try Self.expect(.stops, column, .numberImport, .migration) }

    @Test(arguments: [
        "Start Date|2019-01-01|", "Alkoi|1.1.2019|2.3.2020", "Last Payment|2026-12-01|",
        "Next Bill Date|2027-02-01|2027-02-03",
        "Monthly Charge|12.50|30.00", "Hinta|12.50|30.00", "Plan|Gold|Basic|Gold", "Service|Voice|Fax|Voice",
        "E911|Y|N", "City|Cary|Apex|Cary",
        "Dial String|+12385550101|+12385550102", "Caller ID|2385550777|2385550778", "Disconnect Date||0000-00-00",
        "Contract End|2028-01-01|2029-01-01", "Email|a@example.com|b@example.com|a@example.com",
    ])
    func harmless(column: String) throws { try Self.expect(.loads, column, .numberImport, .migration, .port(due: nil)) }

    @Test(arguments: ["Port Date|2027-03-15", "FOC|3/4/27|", "Siirtopäivä|15.3.2027", "Service Number|2385550777"])
    func portThatWouldGoWrong(column: String) throws { try Self.expect(.stops, column, .port(due: nil)) }

    @Test(arguments: [
        "Port Date|2026-03-15", "Account Number|4711|5120", "Asiakas|Example Dental|Town Library", "Keep?|yes|no",
    ])
    func portThatMayGoWrong(column: String) throws { try Self.expect(.stops, column, .port(due: nil)) }

    @Test(
        "Neither a part of a word nor a word beside others explains a yes and a no",
        arguments: [
            "In Production", "Invoiced", "Service Type Active", "inproduction", "Operated", "Recalled", "Voice Active",
            "Main Line Live", "Ported Out", "Trunk Provisioned",
        ]
    )
    func partOfAWord(heading: String) throws {
        try Self.expect(.stops, heading + "|Yes|No|Yes", .numberImport, .migration, .order)
    }

    @Test(arguments: ["Inactivated|2023-06-30|", "Circuit Status|W|D"])
    func otherPartOfAWord(column: String) throws { try Self.expect(.stops, column, .numberImport, .migration) }

    @Test(arguments: [
        "Has Voicemail|Y|N", "hasvoicemail|Y|N", "CallRecording|on|off", "Toll-Free|Y|N", "Voice|Y|N",
        "Plans|Gold|Basic|Gold", "tariffname|Gold|Basic|Gold", "activation_date|2019-01-01|", "smsstatus|on|off",
    ])
    func wholeWords(column: String) throws { try Self.expect(.loads, column, .numberImport, .migration, .order) }

    @Test func dueDateSettlesAPortDate() throws {
        try Self.expect(.loads, "Port Date|3/15/2027", .port(due: "2027-03-15T22:00-05:00"), .lookUp)
        try Self.expect(.stops, "Port Date|3/15/2027|3/22/2027", .port(due: "2027-03-15T22:00"))
        #expect(try Self.verdict(Self.table("Termin|15.3.2027", under: "Rufnummer"), .port(due: nil)) == .stops)
    }

    @Test func statusSettlesAnEndDate() throws {
        #expect(try Self.verdict(Self.table("Status,Disconnect Date|Disconnected,2023-06-30|Active,")) == .loads)
        #expect(try Self.verdict(Self.table("Status,Disconnect Date|Active,2023-06-30")) == .stops)
    }

    @Test(arguments: ["Canceled,Active", "Active,Disconnected", "Canceled,Suspended", "Active,Inactive"])
    func twoStatusesThatDisagree(cells: String) throws {
        let text = Self.table("Status,Line Status|Active,Active|" + cells)
        #expect(try Self.verdict(text) == .stops)
        #expect(try Self.verdict(text, columns: ["Status=state", "Line Status=ignore"]) == .loads)
    }

    @Test func contactNumberThatRecurs() throws {
        #expect(try Self.verdict("Phone,Liittymä\n2385550100,2385550777\n2385550100,2385550778") == .stops)
    }

    @Test(arguments: ["Subscriber|Florist", "Account|91", "Asiakas|Sample Florist"])
    func unreadCustomer(column: String) throws {
        #expect(try Self.verdict(Self.table(column), addsCustomers: true) == .stops)
        let pair = column.prefix { $0 != "|" } + "=customer_name"
        #expect(try Self.verdict(Self.table(column), columns: [String(pair)], addsCustomers: true) == .loads)
    }

    @Test func companyAndAccount() throws {
        var mapping = try ColumnMapping(columns: ["Email=ignore"], states: [])
        mapping.addsCustomers = true
        let text = Self.table("Account Number,Company Name,Email|91,Florist,a@florist.example")
        let table = try ListTable<NumberList>(Array(text.utf8), mapping: mapping)
        let cells = try table.list.entry(table.records[0])?.customer
        #expect(cells?.name == "Florist" && cells?.reference == "91" && cells?.mail == nil)
        #expect(try Self.verdict(text, addsCustomers: true) == .stops)
        #expect(try Self.verdict(Self.table("Account No|91"), addsCustomers: true) == .loads)
        #expect(try Self.verdict(Self.table("Account No,Asiakas|91,Sample Florist"), addsCustomers: true) == .stops)
    }

    @Test func misspelledCustomer() throws {
        for column in ["Acount No|91|92", "Custmer|N1|N1"] { #expect(try Self.verdict(Self.table(column)) == .stops) }
        #expect(try Self.verdict(Self.table("Amount|91|92")) == .loads)
    }

    @Test func groupedReports() throws {
        let verdict = { (text: String) in try Self.verdict(text, addsCustomers: true) }
        #expect(try verdict(Self.table("Account Name|Clinic|||Hotel|")) == .stops)
        #expect(try verdict("Account Name,TN\nClinic,\n,2385550100\nSubtotal,1\nHotel,\n,2385550101") == .stops)
        #expect(try verdict(Self.table("Account Name|Clinic|Hotel|")) == .stops)
        #expect(try Self.verdict(Self.table("Customer|A||B|")) == .stops)
        #expect(try verdict(Self.table("Account Name|Clinic|Clinic||Hotel|")) == .loads)
        #expect(try verdict(Self.table("customer_name|Clinic|||Hotel|", under: "number")) == .loads)
    }

    @Test func ownExports() throws {
        let export = Self.table(
            "state,collect,state_until,customer_name,custom.vip|assigned,Y,,A B,yes|aging,N,2027-03-01,C D,no",
            under: "number"
        )
        for use in [TableUse.numberImport, .migration, .order, .port(due: nil)] {
            #expect(try Self.verdict(export, use) == .loads)
        }
    }

    @Test func sketchHasEveryDoubt() {
        let text = Self.table("Billable,Plan,Disconnect Date|Y,Gold,|N,Gold,2023-06-30")
        let sketch = TableSketch(Array(text.utf8), as: NumberList.self, mapping: ColumnMapping())
        #expect(sketch?.columns.map { $0.doubt != nil } == [false, true, false, true])
    }

    @Test(arguments: [
        "In Service|Canceled,Yes", "Disconnected|Canceled,No", "Inactive|Active,Yes", "is_deleted|Active,1",
    ])
    func switchThatDisagrees(column: String) throws {
        #expect(try Self.verdict(Self.table("Status," + column)) == .stops)
    }

    @Test(arguments: ["State|Active,NE", "Suspended|Canceled,No", "In Service|Canceled,No|Active,Yes"])
    func secondColumnThatAgrees(column: String) throws {
        #expect(try Self.verdict(Self.table("Status," + column)) == .loads)
    }

    @Test func oneCompanyAboveSeveralAccounts() throws {
        #expect(
            try Self.verdict(
                Self.table("Account No,Company Name|91,Sample Telecom|92,Sample Telecom"),
                addsCustomers: true
            ) == .stops
        )
    }
}
