import Numbering
import NumberingLists
import Testing

/// The number exports of PBXs and softswitches, as lists for a port order and as imports. The files are made up.
struct SwitchExportTests {
    private static func digits(_ text: String) -> String {
        guard let number = try? NumberText(text), number.digits.count >= 10 else { return "invalid" }
        return number.digits.count == 10 ? "1" + number.digits : number.digits
    }

    private static func listed(_ text: String) throws -> [String] {
        try NumberTexts.read(text, limit: 100).map(digits)
    }

    /// The numbers of the rows that an import accepts.
    private static func imported(_ text: String, columns: [String] = []) throws -> [String] {
        let mapping = try ColumnMapping(columns: columns, states: [])
        let table = try ListTable<NumberList>(Array(text.utf8), mapping: mapping)
        return table.records.compactMap { record in
            guard case .entry(let entry) = table.list.read(record) else { return nil }
            return entry.values.first { $0.field == .number }.map { digits($0.text) }
        }
    }

    @Test func numbersBetweenSpaces() throws {
        for text in ["2385550123 2385550150", "+12385550123  238-555-0150\n", "238 555 0123, +1 238 555 0150"] {
            #expect(try Self.listed(text) == ["12385550123", "12385550150"])
        }
        #expect(try Self.listed("2385550100 -2385550109").count == 10)
        for columns in ["TN BTN\n2385550123 2385550100", "2385550123 2385550100\n2385550124 2385550100"] {
            #expect(throws: NumberTexts.Problem.self) { try Self.listed(columns) }
        }
        let escaped = try NumberText(#"\+12385550123"#)
        #expect(escaped.hasCountryCode && escaped.digits == "12385550123")
    }

    private static func migrated(_ text: String) throws -> [InventoryEntry?] {
        let table = try ListTable<InventoryList>(Array(text.utf8))
        return try table.records.map { try table.list.entry($0)?.entry }
    }

    @Test func kazooNumberList() throws {
        let entries = try Self.migrated(
            "e164,state,used_by,ported_in,cnam.inbound,cnam.outbound\n+12385550123,in_service,callflow,true,false,ACME\n+12385550124,port_in,,false,false,\n"
        )
        #expect(entries.map { $0?.isPorted } == [true, nil])
        #expect(entries[0]?.changes.edits.map { [$0.name, $0.text] } == [["cnam", "ACME"]])
    }

    @Test func tollFreeList() throws {
        let rows = ["WORKING", "Disconnect", "Transitional", "Suspend", "Spare"].enumerated().map {
            "800555012\($0),\($1)\n"
        }
        #expect(
            try Self.migrated("Toll-Free Number,Status\n" + rows.joined()).map { $0?.state } == [
                .assigned, .aging, .aging, .suspended, nil,
            ]
        )
    }

    @Test(arguments: [
        "_2385550123", "_+12385550123", #"\+12385550123"#, "^2385550123$", #"^\+?1?(2385550123)$"#,
        #"^(?:\+?1)?(2385550123)$"#, #"^(\+12385550123)$"#, "*2385550123", "+1-2385550123", "sip:12385550123@*",
        "<sip:%2B12385550123@pbx.example;user=phone>", "sips:+12385550123;npdi=yes@pbx.example:5061",
        "tel:+12385550123;ext=4567", "+12385550123;ext=4567", "2385550123@pbx.example",
        "tel:555-0123;phone-context=+1238",
    ])
    func notation(cell: String) throws {
        #expect(try Self.imported("DID\n" + cell) == ["12385550123"])
        #expect(try Self.listed("DID\n" + cell) == ["12385550123"])
        if !cell.contains(";") {
            #expect(try Self.listed(cell) == ["12385550123"])
        }
    }

    @Test(arguments: [
        "_238555012N", "238555012N", "1238NXXXXXX", "23855X0123", "_2385550123.", "_2385550123!", "2385550123*",
        "_23855501[23]", "23855501[23]", #"^238555012\d$"#, "^23855501", "^2385550123?$", #"^\+442079460"#, "*5550123",
        "_238XXXXXXX", "sip:1238555012?@*", "sip:4567@238.55.50.123", "_4567", "_X.", "_NXXNXXXXXX", "_1NXXNXXXXXX",
        #"^\+?1?(\d{10})$"#, "sip:*@*", "s", "sip:2385550123@a.example sip:2385550124@a.example",
    ])
    func neverTakenForANumber(cell: String) throws {
        #expect(try Self.imported("DID\n" + cell).allSatisfy { $0 == "invalid" })
        for list in [cell, "DID\n" + cell] { #expect(((try? Self.listed(list)) ?? []).allSatisfy { $0 == "invalid" }) }
    }

    @Test(arguments: [
        "cidnum,extension,destination\n,2385550100,\"ivr-1,s,1\"\n2385550777,_2385550101,x\n,_X.,x\n,s,x\n,,x",
        "destination_type,destination_number,destination_prefix,destination_caller_id_number\n"
            + "inbound,2385550100,1,2385550777\ninbound,^\\+?1?(2385550101)$,,\noutbound,2385550778,1,",
        "destination_prefix,destination_area_code,destination_number\n1,238,5550100\n1,,12385550101",
        "destination_number,destination_description\n2385550100,Desk\n2385550101,Sales",
        "Number,FirstName,OutboundCallerID,DID\n100,Desk,2385550777,2385550100\n101,Sales,,*2385550101\n102,Lab,,",
        "cc,ac,sn\n1,238,5550100\n1,238,5550101", "NPA,NXX,Line\n238,555,0100\n238,555,0101",
        "Device Name,Directory Number 1,Forward All Destination 1\nA,\\+12385550100,2385550777\nB,\\+12385550101,",
        "matchrule,to_user\nsip:12385550100@*,100\nsip:12385550101@*,101\nsip:*@*,0",
        "DisplayName,LineUri\nDesk,tel:+12385550100;ext=100\nSales,tel:+12385550101\nLab,",
        "City,State,FullNumber,Status\nCARY,NC,2385550100,Inservice\nCARY,NC,2385550101,Inservice",
    ])
    func exportLoadsAsItIs(file: String) throws {
        #expect(try Self.imported(file) == ["12385550100", "12385550101"])
        #expect(try NumberTexts.read(file, limit: 9) { Issue.record("\($0)") }.map(Self.digits) == Self.imported(file))
    }

    @Test(arguments: [
        (
            "DID,Account,Call Type,Destination,Status\n12385550100,2385550778,PSTN,2385550777,Active\n12385550101,,,,Active",
            "Account"
        ),
        (
            "e164,account_id,state,created\n+12385550100,a1,in_service,63627345744\n+12385550101,a1,in_service,",
            "account_id"
        ),
        (
            "#DID, EndpointGroupID, Name\n12385550100,5,Desk\n12385550101,5,Sales",
            "Name"
        ),
    ])
    func exportThatMayNameCustomers(file: String, column: String) throws {
        let problem = #expect(throws: ListProblem.self) { try Self.imported(file) }
        #expect(problem?.description.contains("may say who the customers are") == true)
        let numbers = try Self.imported(file, columns: [column + "=ignore"])
        #expect(numbers == ["12385550100", "12385550101"])
        #expect(try NumberTexts.read(file, limit: 9) { Issue.record("\($0)") }.map(Self.digits) == numbers)
    }

    @Test func extensionInAPlainList() throws {
        #expect(try Self.listed("tel:+12385550100;ext=100\ntel:+12385550101") == ["12385550100", "12385550101"])
    }

    @Test("What only resembles a switch's export is read as any other file")
    func lookalikes() throws {
        #expect(try Self.listed("DID,Destination Type\n2385550100,Outbound") == ["12385550100"])
        #expect(throws: NumberTexts.Problem.self) { try Self.listed("2385550100\n_+33 1 23 45 67 89") }
        #expect(throws: ListProblem.self) { try Self.imported("Circuit,Billed Number\n2385550100,2385550777") }
    }

    @Test("Two-letter statuses next to a rate center are not taken for states")
    func shortStatuses() throws {
        let file = "TN,Rate Center,State\n2385550100,CARY,AS\n2385550101,CARY,AV"
        let mapping = try ColumnMapping(columns: [], states: ["AS=assigned", "AV=skip"])
        let table = try ListTable<NumberList>(Array(file.utf8), mapping: mapping)
        #expect(try table.records.map { try table.list.entry($0) != nil } == [true, false])
    }

    @Test("A country code in a column of its own is not dropped")
    func countryCode() throws {
        for file in [
            "cc,ac,sn\n44,20,79460000", "cc,ac,sn\nGB,20,79460000",
            "destination_prefix,destination_number\n44,2079460000",
        ] {
            #expect(try Self.imported(file) == ["442079460000"])
        }
    }

    @Test(
        "A column of other people's numbers is not taken for lack of a better one",
        arguments: [
            "extension,name,outboundcid\n100,Desk,2385550777\n101,Sales,2385550778",
            "Name,Caller ID\nDesk,2385550777\nSales,2385550778", "Extension,Forward To\n100,2385550777\n101,2385550778",
            "Directory Number 1,Directory Number 2\n2385550100,2385550101\n2385550102,2385550103",
        ]
    )
    func otherParties(file: String) {
        #expect(throws: ListProblem.self) { try Self.imported(file) }
        #expect(throws: NumberTexts.Problem.self) { try Self.listed(file) }
    }

    @Test("Common line types are understood, and others can be mapped")
    func lineTypes() throws {
        let words = ["Wireless", "Cell", "POTS", "Wireline", "SIP", "VoIP", "Toll-Free", "Centrex", "Other", "DSL"]
        let file = "number,Line Type\n" + words.map { "2385550100," + $0 }.joined(separator: "\n")
        let mapping = try ColumnMapping(columns: [], states: [], lineTypes: ["centrex=landline", "Other=none"])
        let table = try ListTable<NumberList>(Array(file.utf8), mapping: mapping)
        let types = try table.records.map { try table.list.entry($0)?.values[1].text }
        #expect(
            types == ["mobile", "mobile", "landline", "landline", "voip", "voip", "tollfree", "landline", "", "dsl"]
        )
    }
}
