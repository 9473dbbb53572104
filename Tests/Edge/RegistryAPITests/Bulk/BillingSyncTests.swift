import Formats
import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Synchronization
import Testing

@Suite("An import is a sync", .inEachCountry)
struct BillingSyncTests {
    private let api: APIFixture
    private let one = "\(home)2127360011"
    private let two = "\(home)2127360012"
    private let three = "\(home)2127360013"
    private let head = "number,Account Name,Account No,Billing Email\n"

    init() async throws {
        api = try await APIFixture()
    }

    private func show(_ number: String) async throws -> Reply {
        try await api.must(.get, "/v1/numbers/" + number, as: api.core.verizonToken)
    }

    private func export(as token: String? = nil) async throws -> String {
        try await api.must(.get, "/v1/numbers/export?ocn=9104", as: token ?? api.core.verizonToken).text
    }

    @Test("Every state is imported, and an export by the carrier or an administrator then changes nothing")
    func roundTrip() async throws {
        let states = ["assigned", "suspended", "intermediate", "reserved", "administrative", "aging", "assigned"]
        let rows = states.enumerated().map { "\(home)212736001\($0 + 1),\($1),Acme,7,R\($0)" }
        #expect(
            try await api.sync("number,state,Account Name,Account No,reference\n" + rows.joined(separator: "\n"))[
                "changed"
            ] == 7
        )
        #expect(try await api.items("/v1/numbers").map { $0["state"]?.string } == states)
        let administrator = api.core.administratorToken
        try await api.must(.post, "/v1/numbers/\(home)2127360017/quarantine", as: administrator)
        try await api.must(.post, "/v1/numbers/\(one)/lock", as: administrator, #"{"locks": ["registry_update"]}"#)
        for author in [nil, administrator] {
            let reply = try await api.sync(export(as: author))
            #expect(reply["unchanged"] == 7, "\(reply.text)")
        }
    }

    @Test("An old export can't undo a later change, but can change something else")
    func staleExport() async throws {
        try await api.sync("number,cnam\n\(one),FIRST\n\(two),SECOND")
        let file = try await export().replacing("SECOND", with: "EDITED")
        try await api.must(.patch, "/v1/numbers/" + one, as: api.core.verizonToken, #"{"notes": "later"}"#)
        try await api.must(.post, "/v1/numbers/\(two)/lock", as: api.core.verizonToken)
        #expect(try await api.sync(file).rejectedLines == [2])
        #expect(try await [show(one)["notes"], show(two)["cnam"]] == ["later", "EDITED"])
    }

    @Test("A reused number goes to its present customer, and a line that ended long ago stays free")
    func pastLines() async throws {
        let head = "number,Account Name,Account No,disconnect_date\n"
        let past = "\(one),Former,94,2023-06-30\n\(two),Former,94,2023-06-30\n"
        let reply = try await api.sync(head + past + "\(one),Gym,93,")
        #expect(reply["changed"] == 1 && reply["rejected"] == 0, "\(reply.text)")
        #expect(try await api.items("/v1/customers").map { $0["name"] } == ["Gym"])
        #expect(try await api.sync(head + past).rejectedLines == [2])
        #expect(try await api.sync("number,disconnect_date\n\(one),2023-06-30").rejectedLines == [2])
        #expect(try await [show(one)["state"], show(two)["state"]] == ["assigned", "available"])
    }

    @Test("If two rows give a number to different customers, neither counts")
    func contradiction() async throws {
        #expect(try await api.sync(head + "\(one),Acme,1,\n\(one),Bolt,2,").rejectedLines == [2, 3])
        #expect(try await api.items("/v1/numbers").isEmpty)
    }

    @Test("One order undoes an import's releases, and a retry of the import doesn't repeat them")
    func undo() async throws {
        try await api.sync(head + "\(one),Acme,1,")
        let (owner, file) = (try await show(one)["customer"], "number,Status\n\(one),Disconnected\n\(two),Disconnected")
        for status in ["Active", "Disconnected"] {
            try await api.sync("number,Status\n\(three),\(status)", key: "january-\(status.count)")
        }
        let id = try #require(try await api.sync(file, key: "january-0")["releasedBy"]?.string)
        try await api.must(
            .post,
            "/v1/orders",
            as: api.core.verizonToken,
            #"{"operation": "reclaim", "where": {"releasedBy": "\#(id)"}}"#
        )
        await api.core.registry.runDueWork()
        #expect(try await api.sync(file, key: "january-0")["released"]?.elements?.count == 1)
        #expect(try await show(three)["state"] == "aging")
        #expect(
            try await [show(one)["state"], show(one)["customer"], show(two)["state"]] == ["assigned", owner, "aging"]
        )
    }

    @Test("A row whose first step has an unknown outcome is finished by the retry")
    func interrupted() async throws {
        let file = "number,Status\n\(one),Suspended"
        api.core.registers.prepare(.unknown(isWritten: true))
        var row = NumberImportRow(line: 0, number: RegistryFixture.number(one), ocn: nil, changes: .none)
        row.state = .suspended
        _ = try? await api.core.registry.jobs.importNumbers(
            [row],
            RegistryFixture.request("again", api.core.verizonCaller)
        )
        #expect(try await show(one)["state"] == "assigned")
        #expect(try await api.sync(file, key: "again")["changed"] == 1)
        #expect(try await show(one)["state"] == "suspended")
    }

    @Test("A key that may not suspend doesn't put a suspended line in service")
    func scope() async throws {
        let key = try await api.makeKey(
            #""ocn": "9104", "role": "carrier", "scopes": ["importNumbers", "allocateNumber"],"#,
            as: api.core.administratorToken
        ).token
        #expect(try await api.sync("number,Status\n\(one),Suspended", as: key).rejectedLines == [2])
        #expect(try await api.items("/v1/numbers").isEmpty)
    }

    @Test("A rival's row neither releases a number nor confirms a guess about it")
    func rival() async throws {
        try await api.sync("number,reference\n\(one),R1")
        let rival = api.core.telnyxToken
        #expect(try await api.sync("number,ocn,reference\n\(one),9104,R1", as: rival).rejectedLines == [2])
        #expect(try await api.sync("number,Status\n\(one),Disconnected", as: rival)["unchanged"] == 1)
        #expect(try await api.sync("number\n\(one)", as: rival).text.contains("request a port"))
    }

    @Test("A new customer doesn't get the former one's SIP address unasked, and the last route is never dropped")
    func address() async throws {
        try await api.must(.post, "/v1/numbers/\(one)/allocate", as: api.core.telnyxToken)
        try await api.core.setDefaultLRNs(false)
        let routed = #"{"ocn": "9104", "routing": {"reachability": "sip:desk@acme.example"}}"#
        try await api.must(.post, "/v1/numbers/\(one)/port/hand-over", as: api.core.administratorToken, routed)
        try await api.sync("number,Account Name,Account No,reachability\n\(one),Acme,1,sip:desk@acme.example")
        let address = try await show(one)["reachability"]
        for query in ["&dryRun=true", "", "&blankCells=keep"] {
            let reply = try await api.sync(head + "\(one),Bolt,2,", query)
            #expect(reply.rejectedLines == [2] && reply["newCustomers"] == nil, "\(reply.text)")
        }
        #expect(
            try await api.sync(head + "\(one),Bolt,2,", "&dryRun=true&keepReachability=true").text.contains("Acme (1)")
        )
        #expect(try await api.sync(head + "\(one),Bolt,2,", "&keepReachability=true")["changed"] == 1)
        #expect(try await show(one)["reachability"] == address)
    }

    @Test("A replaced email address is told, and PIN ports wait for a week", arguments: [0, 8])
    func contact(days: Int) async throws {
        try await api.sync(head + "\(one),Acme,1,old@acme.example")
        for query in ["&dryRun=true", "", ""] { try await api.sync(head + "\(one),Acme,1,new@acme.example", query) }
        #expect(api.core.outbox.entries.count { $0.event?.name == "customer-contact-changed" } == 1)
        api.core.clock.advance(days: days)
        let pin = try #require(
            try await api.must(.post, "/v1/numbers/\(one)/pin", as: api.core.verizonToken)["pin"]?.string
        )
        try await api.must(.post, "/v1/numbers/\(one)/port", as: api.core.telnyxToken, #"{"pin": "\#(pin)"}"#)
        #expect(try await show(one)["ocn"] == (days == 0 ? "9104" : "073H"))
    }

    @Test("A new customer gets its email address from any of its rows")
    func laterAddress() async throws {
        try await api.sync(head + "\(one),Acme,1,\n\(two),Acme,1,a@acme.example")
        #expect(try await api.items("/v1/customers").first?["contact"]?["mail"] == "a@acme.example")
    }

    @Test("An earlier port-in is sent to a migration, which says if it has no route, and then gets its customer")
    func portedIn() async throws {
        let (administrator, file) = (api.core.administratorToken, head + "\(one),Acme,1,")
        try await api.must(
            .post,
            "/v1/blocks",
            as: administrator,
            #"{"block": "\#(home.block("212736"))", "ocn": "073H"}"#
        )
        #expect(try await api.sync(file).text.contains("migrate this row as ported"))
        try await api.core.setDefaultLRNs(false)
        let migration = try await api.ask(
            .post,
            "/v1/numbers/take-over?ocn=9104&ported=true",
            as: administrator,
            file,
            headers: [.contentType: "text/csv"]
        )
        #expect(migration["changed"] == 1 && migration.text.contains("have no route"), "\(migration.text)")
        #expect(try await api.sync(file)["newCustomers"]?.elements?.count == 1)
    }

    @Test("Lines under a banner that calls them disconnected don't go into service")
    func banner() async throws {
        for banner in ["Disconnected lines,12,0,", "Inactive lines,12,,"] {
            #expect(try await api.sync(head + banner + "\nBoston office,,,\n\(two),Bolt,2,").status == 422)
        }
        #expect(try await api.sync(head + "\(one),Acme,1,\nDisconnected lines,,,\n\(two),Bolt,2,").status == 422)
        #expect(try await api.sync(head + "\(one),Acme,1,\nWithout disconnected lines,,,")["changed"] == 1)
        #expect(
            try await api.sync(head + "Disconnected,,,\nIn service,,,\n,Cancelli Bakery,4711,\n\(two),Bolt,2,")[
                "changed"
            ] == 1
        )
    }

    @Test("A spare line has nothing to import")
    func spare() async throws {
        let reply = try await api.sync("number,state\n\(one),spare")
        #expect(reply["rows"] == 1 && reply["noHolder"] == 1 && reply["unchanged"] == 0)
    }

    @Test("Rows that disagree about an email address are refused, unless customers are kept as they are")
    func disputed() async throws {
        try await api.sync(head + "\(one),Acme,1,old@acme.example")
        let file: String = head + "\(three),,,\n\(two),Bolt,1,b@bolt.example\n\(one),Acme,1,a@acme.example"
        for query in ["", "&dryRun=true"] {
            let refusal: Reply = try await api.sync(file, query)
            #expect(refusal.status == 422 && refusal.text.contains("make those rows agree"), "\(refusal.text)")
        }
        #expect(try await api.items("/v1/numbers").count == 1)
        let reply = try await api.sync(file, "&keepCustomers=true")
        #expect(
            reply.rejectedLines == [3] && reply["changedCustomers"] == nil && reply["withoutCustomer"] == 1,
            "\(reply.text)"
        )
        let renamed: Reply = try await api.sync(head + "\(two),Bolt,1,\n\(one),Acme,1,")
        #expect(renamed.rejectedLines == [2] && renamed.text.contains("disagree about the customer"))
    }

    @Test(
        "A customer is recognized by its number if it has no account number, or one with more zeros",
        arguments: [
            ("Account Name", "Acme", "Acme,815"), ("customer_reference", "000815", ",815"),
            ("Account Name,Account No", "Acme,000815", "Zenith,815"),
        ]
    )
    func recognized(columns: String, first: String, second: String) async throws {
        try await api.sync("number,\(columns)\n\(one),\(first)")
        #expect(try await api.sync(head + "\(two),\(second),\n\(one),\(second),")["rejected"] == 0)
        #expect(try await api.items("/v1/customers").map { $0["reference"]?.string?.suffix(3) } == ["815"])
    }

    @Test("Whenever its client leaves, a file is imported whole or not at all")
    func abandoned() async throws {
        for limit in 0... {
            let checks = Atomic(0)
            let client = Reading.Client { checks.add(1, ordering: .relaxed).newValue > limit }
            let reply = try await Reading.$client.withValue(client) { try await api.sync("number\n\(one)\n\(two)") }
            if reply.status == 200 { return #expect(reply["changed"] == 2) }
            try #require(limit < 100)
        }
    }

    @Test(
        "A disconnected row releases nothing if its date or reference says that it is about another time",
        arguments: [
            ("Disconnect Date", "2029-03-31"), ("End Date", "3/4/2019"), ("End Date", "1/12/26"), ("reference", "R0"),
        ]
    )
    func otherTime(heading: String, cell: String) async throws {
        try await api.sync("number,reference\n\(one),R1")
        let file = "number,Line Status,\(heading)\n\(one),Terminated,"
        #expect(try await api.sync(file + cell, "&unknownColumns=ignore").rejectedLines == [2])
        #expect(
            try await api.sync(
                file + (heading == "reference" ? "R1" : "1/12/26\n\(two),Terminated,1/13/26"),
                "&unknownColumns=ignore"
            )[
                "released"
            ]?.elements?.count == 1
        )
    }

    @Test("A disconnected row with an impossible number is rejected")
    func impossibleNumber() async throws {
        #expect(try await api.sync("number,Status\n+17700900123,D", "&statuses=D=disconnected").rejectedLines == [2])
    }
}
