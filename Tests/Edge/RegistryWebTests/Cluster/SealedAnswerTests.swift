import Formats
import HTTPTypes
import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Testing

/// The numbers are Verizon's, which is alpha's. Gamma's node has neither alpha's key nor beta's.
@Suite("What a node answers about values that it can't read")
struct SealedAnswerTests {
    private static let billing: String = """
        number,customer_name,account_number,notes,tags,reference,plan,reachability
        +12122200771,Hush Corp,hush-1,hush note,hush,hush-a,hush plan,sip:a@pbx.example
        +12122200772,Hush Corp,hush-1,hush note,hush,hush-b,hush plan,sip:b@pbx.example
        """
    private static let load: String = "/v1/numbers/import?addCustomers=true"

    private let own: WebFixture
    private let rival: WebFixture
    private let cluster: SharedCluster
    private let number: String = "/numbers/+12122200771"
    private let sealed: String = "(sealed under another key)"
    private let customer: String

    init() async throws {
        own = try await WebFixture(hasCompanyKey: true)
        try await own.must(
            .post,
            "/v1/fields",
            #"{"name": "plan", "privacy": "personal"}"#,
            as: own.core.administratorToken
        )
        cluster = try await SharedCluster(own.core)
        rival = WebFixture(own, at: cluster.gamma.registry)
        try await own.must(.post, Self.load, Self.billing)
        customer = try await own.must(.get, "/v1/customers/hush-1")["id"]?.string ?? ""
    }

    /// Telnyx requests the first number alone, and the second with an order. Returns the order's path.
    private func requestPorts() async throws -> String {
        let (beta, token) = (WebFixture(own, at: cluster.beta.registry), own.core.telnyxToken)
        let details = #""name": "Hush Corp", "accountNumber": "hush-1""#
        try await beta.must(.post, "/v1\(number)/port", "{\(details)}", as: token)
        let order =
            #"{"numbers": ["+12122200772"], "dueAt": "\#(due)", "reference": "hush", "remarks": "hush", \#(details)}"#
        let groups = try await beta.must(.post, "/v1/port-ins", order, as: token)["groups"]
        return "/port-orders/" + (groups?.elements?.first?["order"]?.string ?? "")
    }

    private var due: Timestamp { own.core.clock.now.adding(days: 10) }

    /// Alpha's node, after every copy of its key was lost.
    private func nodeWithNewKey() async -> WebFixture {
        let records = own.core.registry.records
        let lost = records.keyring.keys.map(\.description)
        return await alphasNode(with: Keyring([.make(identifiers: records.identifiers)], lost: lost))
    }

    private func alphasNode(with keyring: Keyring) async -> WebFixture {
        let (core, records) = (own.core, own.core.registry.records)
        let registers = MemoryRegisters(beside: core.registers, node: NodeID(1))
        registers.index(with: keyring)
        let registry = Registry(
            registers: registers,
            keyring: keyring,
            limits: records.limits,
            clock: { core.clock.now },
            identifiers: records.identifiers
        )
        await registry.start()
        await registry.records.adoptCompanyKeys()
        return WebFixture(own, at: registry)
    }

    @Test("No answer has a sealed value", arguments: [false, true])
    func hidden(isKeyLost: Bool) async throws {
        let served = "/numbers/\(WebFixture.number)"
        try await own.must(.patch, "/v1" + served, #"{"plan": "hush", "notes": "hush"}"#)
        let order = try await requestPorts()
        let node = isKeyLost ? await nodeWithNewKey() : rival
        func check(_ reply: WebFixture.Reply, _ path: String) {
            #expect(reply.status < 400 && !reply.hasPrivateText, "\(path)")
        }
        let (shared, lists) = ([number, number + "/port", "/numbers", order], ["/changes", "/port-queue"])
        let paths = [number + "/history", number + "?version=1", "/numbers/+12122200772/port", "/numbers/export"]
        for token in [own.core.verizonToken, cluster.alpha.token] {
            for path in shared + lists + paths { check(try await node.call(.get, "/v1" + path, as: token), path) }
            check(try await node.call(.post, "/v1\(served)/release?dryRun=true&preview=true", as: token), "preview")
        }
        for visitor in [WebFixture.Visitor.carrier, .systemAdministrator] {
            for path in shared + [
                "/", "/ports", "/numbers.csv", "/ports?view=all", "/numbers?column=notes&column=custom.plan",
            ] {
                check(try await node.ask(.get, path, as: visitor), path)
            }
        }
        for visitor in [WebFixture.Visitor.subscriber, .customer] {
            check(try await node.ask(.get, served, as: visitor), served)
        }
        let shown = try await node.must(.get, "/v1" + number)
        #expect(["notes", "tags", "reference", "plan"].allSatisfy { shown.cell($0) == sealed })
        for path in [number + "/port", order] {
            #expect(try await own.call(.get, "/v1" + path).text.contains(#""match""#) == !isKeyLost)
            let text = try await node.call(.get, "/v1" + path).text
            #expect(!text.contains(#""match""#) && !text.contains("wrong-"))
        }
    }

    @Test("What needs the key is refused, and the rest works")
    func refusals() async throws {
        let reads = [
            "/numbers?tag=hush", "/numbers?reference=hush-a", "/numbers?customer=hush-1", "/numbers?custom=plan:none",
            "/customers", "/customers/hush-1", "/customers/\(customer)", "/customers/\(customer)/history",
            number + "/notes",
        ]
        let writes: [(HTTPRequest.Method, String, String?)] = [
            (.post, "/customers", #"{"name": "New"}"#),
            (.post, "/numbers/+12122200773/allocate", #"{"customer": "hush-1"}"#),
            (.patch, number, #"{"notes": null}"#),
            (.post, "/orders", #"{"operation": "release", "where": {"tag": "hush"}}"#),
        ]
        for (method, path, body) in reads.map({ (HTTPRequest.Method.get, $0, String?.none) }) + writes {
            let reply = try await rival.call(method, "/v1" + path, body)
            #expect(reply.status == 403 && reply.text.contains("member company alpha"), "\(path): \(reply.text)")
        }
        for path in ["/numbers?customer=Hush", "/customers", "/customers/hush-1"] {
            #expect(try await rival.ask(.get, path, as: .carrier).text.contains("private data of alpha"), "\(path)")
        }
        let erasure = try await rival.post("/erase/review", as: .ocnManager, ["kind": "customer", "record": "hush-1"])
        #expect(erasure.text.contains("private data of alpha"))
        for edit in ["addTags", "removeTags"] {
            #expect(
                try await rival.call(.patch, "/v1" + number, #"{"\#(edit)": ["hush"]}"#).text.contains("lacks the key")
            )
        }
        let unplanned = "/v1/numbers?custom=plan:none"
        #expect(try await rival.call(.get, unplanned, as: cluster.alpha.token).text.contains("member company alpha"))
        #expect(try await rival.must(.get, unplanned, as: cluster.gamma.token)["items"] == [])

        try await rival.must(.post, "/v1/numbers/+12122200773/allocate", #"{"customer": "\#(customer)"}"#)
        #expect(try await rival.must(.get, "/v1/numbers?customer=\(customer)")["items"]?.elements?.count == 3)
        try await rival.must(.patch, "/v1" + number, #"{"reachability": "sip:c@pbx.example"}"#)
        for verb in ["lock", "unlock", "release", "reclaim"] { try await rival.must(.post, "/v1\(number)/\(verb)") }
        #expect(try await own.call(.get, "/v1\(number)/reference").text.contains("hush-a"))
        try await rival.must(.post, "/v1\(number)/port", "{}", as: own.core.telnyxToken)
    }

    @Test("A correction neither copies nor drops details that its node can't read")
    func correction() async throws {
        let order = try await requestPorts()
        try await rival.must(.post, "/v1\(order)/reject", #"{"cause": "not-authorised"}"#)
        let body = #"{"dueAt": "\#(due)"}"#
        #expect(
            try await rival.call(.post, "/v1\(order)/resubmit", body, as: own.core.telnyxToken).text.contains(
                "member company beta"
            )
        )
    }

    @Test("Neither a file nor a form from another company's node clears anything")
    func roundTrips() async throws {
        var files = try await rival.exports() + rival.exports(as: cluster.alpha.token).prefix(1)
        for path in ["/numbers.csv", "/numbers?format=csv", "/numbers?format=csv&column=notes&column=custom.plan"] {
            files.append(try await rival.ask(.get, path, as: .carrier).text)
        }
        for file in files {
            let report = try await own.must(.post, Self.load, file)
            #expect(report["unchanged"] == .number("3"), "\(report)")
        }
        #expect(try await own.must(.get, "/v1/customers/hush-1")["name"]?.string == "Hush Corp")
        #expect(
            try await own.call(.get, "/v1/numbers/export", as: cluster.alpha.token).text.contains("hush note")
        )

        let page = try await rival.ask(.get, number, as: .carrier).text
        let form = try #require(PageForm.all(in: page, at: number).first { $0.action.hasSuffix("/update") })
        #expect(
            page.contains("the key that seals them")
                && ["notes", "tags", "reference", "custom.plan"].allSatisfy { form.values[$0] == nil }
        )
        _ = try await rival.post(number + "/update", as: .carrier, form.values.merging(["cnam": "DESK"]) { $1 })
        let saved = try await own.must(.get, "/v1" + number)
        #expect(saved["cnam"]?.string == "DESK" && saved["notes"]?.string == "hush note")
    }

    @Test("A record that is edited and sent back keeps its sealed values of every type")
    func sentBack() async throws {
        for (name, type, value) in [
            ("seats", #""number""#, "3"), ("paid", #""yes-no""#, "yes"), ("tier", #""choice", "choices": ["a"]"#, "a"),
        ] {
            try await own.must(.post, "/v1/fields", #"{"name": "\#(name)", "type": \#(type)}"#)
            try await own.must(.patch, "/v1" + number, #"{"\#(name)": "\#(value)"}"#)
        }
        let names = ["notes", "tags", "reference", "custom"]
        let (before, shown) = (try await own.must(.get, "/v1" + number), try await rival.must(.get, "/v1" + number))
        let body = JSONValue.object(names.map { .init($0, shown[$0] ?? .null) })
        for node in [own, rival] {
            try await node.must(.patch, "/v1" + number, String(decoding: body.bytes, as: UTF8.self))
        }
        let file = try await rival.exports()[0].replacing("sip:a@", with: "sip:z@").replacing(
            sealed,
            with: " \(sealed.uppercased()) "
        )
        #expect(try await own.must(.post, Self.load, file)["changed"] == .number("1"))
        let after = try await own.must(.get, "/v1" + number)
        #expect(names.map { after[$0] } == names.map { before[$0] })
    }

    @Test("Other spaces and punctuation don't turn the placeholder into an edit")
    func altered() async throws {
        for cell in [
            sealed.replacing(" ", with: "\u{A0}"), sealed.replacing(" ", with: "  "), "Sealed; under another key",
        ] {
            let file = "number,notes,tags,reference,plan\n+12122200771" + String(repeating: "," + cell, count: 4)
            #expect(try await own.must(.post, Self.load, file)["unchanged"] == .number("1"), "\(cell)")
        }
        let note = "Cabinet sealed, under the mat is another key"
        #expect(try await own.must(.patch, "/v1" + number, #"{"notes": "\#(note)"}"#).cell("notes") == note)
    }

    @Test("The console says whose node it is, and that a number has a customer")
    func console() async throws {
        #expect(try await rival.ask(.get, "/login").text.contains("run by <strong>gamma</strong>"))
        #expect(try await rival.ask(.get, "/numbers", as: .carrier).text.contains(">\(customer)</a>"))
    }

    @Test("A merger's dry run says when it doesn't count the customers")
    func hiddenCounts() async throws {
        let (path, body) = ("/v1/mergers?dryRun=true", #"{"from": "9104", "to": "073H"}"#)
        #expect(try await rival.must(.post, path, body, as: cluster.gamma.token)["hidesCounts"] == .bool(true))
        #expect(try await own.must(.post, path, body, as: cluster.alpha.token)["hidesCounts"] == nil)
    }

    @Test("An export's custom field isn't taken for the customer's name")
    func customerLikeField() async throws {
        try await own.must(.post, "/v1/fields", #"{"name": "account_name"}"#)
        try await own.must(.patch, "/v1" + number, #"{"account_name": "Ledger 7"}"#)
        for node in [own, rival] {
            let file = try await node.exports()[0]
            for text in [file, file.replacing(customer, with: "hush-1")] {
                #expect(try await own.must(.post, Self.load, text)["unchanged"] == .number("3"))
            }
        }
        #expect(try await own.must(.get, "/v1/customers/hush-1").cell("name") == "Hush Corp")
        // A billing file's column still has both meanings.
        try await own.must(.post, Self.load, "number,account_name,customer_reference\n+12122200773,New Corp,new-1\n")
        #expect(try await own.must(.get, "/v1/customers/new-1").cell("name") == "New Corp")
    }

    @Test("The placeholder never becomes a value")
    func misplaced() async throws {
        let (before, free) = (try await own.must(.get, "/v1" + number), "+12122200773")
        for body in [#"{"notes": "\#(sealed) and more"}"#, #"{"tags": ["\#(sealed)", "fax"]}"#] {
            #expect(try await own.call(.patch, "/v1" + number, body).text.contains("can't add to"))
        }
        let file = "number,ocn,state,notes\n\(free),9104,assigned,\(sealed)\n"
        let order = #"{"operation": "update", "where": {"all": true}, "fields": {"notes": "\#(sealed)"}}"#
        let replies = [
            try await own.call(.post, "/v1/orders", order),
            try await own.call(.post, Self.load, "number,account_number\n\(free),\(sealed)\n"),
            try await own.call(.post, "/v1/numbers/\(free)/allocate", #"{"plan": "\#(sealed)"}"#),
            try await own.call(.post, Self.load, file),
            try await own.call(.post, Self.load, file.replacing("assigned", with: "administrative")),
            try await own.call(.post, "/v1/numbers/take-over", file, as: cluster.alpha.token),
        ]
        for reply in replies { #expect(reply.text.contains("instead of a value"), "\(reply.text)") }
        let garbled = [
            sealed.replacing(" ", with: "Â\u{A0}"), sealed.replacing(" ", with: "&nbsp;"), String(sealed.prefix(20)),
        ]
        let rows = [
            ("account_name,account_number", "\(sealed),hush-2"), ("account_name,account_number", "Other,\(sealed)"),
            ("state,reference", "disconnected,\(sealed)"), ("cnam", sealed),
        ]
        for (columns, cells) in rows + garbled.map({ ("notes", $0) }) {
            let report = try await own.must(.post, Self.load, "number,\(columns)\n+12122200771,\(cells)\n")
            #expect(report["rejected"] == .number("1"), "\(cells)")
        }
        #expect(try await own.must(.get, "/v1" + number) == before)
        #expect(try await !own.call(.get, "/v1/customers").text.contains(sealed))
    }

    @Test("A file from the time of a handover clears nothing, and adds no customer twice")
    func pendingHandover() async throws {
        let (buyer, token) = (WebFixture(own, at: cluster.beta.registry), own.core.telnyxToken)
        func load(_ file: String) async throws -> String {
            try await buyer.call(.post, Self.load, file, as: token).text
        }
        let scope = MergerScope(source: RegistryFixture.verizon, target: RegistryFixture.telnyx)
        try await cluster.gamma.registry.mergers.start(scope, cluster.gamma.approved)
        await cluster.gamma.registry.mergers.workOnce()
        let exports = try await buyer.exports(as: token)
        let owner = try await "/v1/customers/" + buyer.must(.get, "/v1" + number, as: token).cell("customer")
        let name = try await buyer.must(.get, owner, as: token).cell("name")
        let line = "number,customer_name,account_number\n+12122200773,Hush Corp,hush-1\n"
        #expect(try await load(line).contains("member company alpha"))

        await cluster.alpha.registry.runDueWork()
        let before = try await buyer.must(.get, "/v1" + number, as: token)
        for file in exports { #expect(try await load(file).contains(#""unchanged":3"#), "\(file)") }
        #expect(try await buyer.must(.get, "/v1" + number, as: token) == before)
        _ = try await load(line)
        #expect(try await buyer.must(.get, "/v1/numbers/+12122200773", as: token)["customer"] == before["customer"])

        let saved = try await buyer.call(.patch, owner, #"{"name": "\#(name)", "reference": null}"#, as: token)
        #expect(saved.text.contains("instead of a value"))

        // A blank cell is one that somebody has cleared.
        _ = try await load(buyer.call(.get, "/v1/numbers/export", as: token).text.replacing("hush note", with: ""))
        _ = try await load("number,reference\n+12122200771,\n")
        let after = try await buyer.must(.get, "/v1" + number, as: token)
        #expect(
            before["notes"]?.string == "hush note" && after["notes"]?.string == nil && after["reference"]?.string == nil
        )
    }

    @Test("A file with a former member's carrier clears nothing at the node that still has the key")
    func formerCarrier() async throws {
        let company = MemberCompany(name: "alpha", carriers: [])
        _ = try await cluster.alpha.registry.companies.update(company, cluster.alpha.approved)
        for file in try await rival.exports() {
            #expect(try await own.must(.post, Self.load, file)["unchanged"] == .number("3"))
        }
        #expect(try await own.must(.get, "/v1" + number)["notes"]?.string == "hush note")
    }

    @Test("An import adds no customer that may exist under a key that has yet to be appended")
    func unlistedKey() async throws {
        let keyring = Keyring([.make()])
        try await cluster.alpha.listKeys(keyring)
        let node = await alphasNode(with: keyring)
        let line = "number,customer_name,account_number\n+12122200773,Hush Corp,hush-1\n"
        #expect(try await node.call(.post, Self.load, line).text.contains("add that key to company.key"))
        #expect(try await node.must(.get, "/v1/numbers/+12122200773")["state"]?.string == "available")
    }

    @Test("Another company's node takes no file, and an import warns of values that stay readable")
    func imports() async throws {
        let file = "number,customer_name,notes\n+12122200781,,\n+12122200782,New,\n+12122200783,,note\n"
        for path in [Self.load, "/v1/imports?kind=numbers&dryRun=true"] {
            let refusal = try await rival.call(.post, path, file)
            #expect(refusal.status == 403 && refusal.text.contains("takes no file of alpha"))
        }

        try await own.must(.post, "/v1/ocns", #"{"ocn": "8000", "company": "Outsider"}"#, as: cluster.alpha.token)
        try await cluster.list([RegistryFixture.ocn("8000")], with: "gamma")
        try await cluster.gamma.listKeys(.empty)
        for path in ["/v1/numbers/import?dryRun=true", "/v1/numbers/take-over?dryRun=true"] {
            for (cells, warns) in [("8000,note", true), ("8000,", false), ("9104,note", false)] {
                let file = "number,ocn,notes\n+12122200790,\(cells)\n"
                let reply = try await own.call(.post, path, file, as: cluster.alpha.token)
                #expect(reply.text.contains("node can read") == warns, "\(reply.text)")
            }
        }
    }

    @Test("After a lost key, the billing file restores the same customers")
    func lostKey() async throws {
        let before = try await own.must(.get, "/v1" + number)
        let node = await nodeWithNewKey()
        for path in ["/customers", "/customers/\(customer)"] {
            for reply in [try await node.ask(.get, path, as: .carrier), try await node.call(.get, "/v1" + path)] {
                #expect(reply.status == 200 && !reply.hasPrivateText, "\(path)")
            }
        }
        let download = try await node.ask(.get, "/numbers?format=csv", as: .carrier).text
        #expect(try await node.must(.post, Self.load, download)["unchanged"] == .number("3"))
        #expect(try await node.must(.get, "/v1/customers/\(customer)").cell("name").hasSuffix(sealed))
        #expect(
            try await !node.ask(.get, "/customers/\(customer)", as: .carrier).text.contains(#"value="\#(customer) ("#)
        )
        let nameless = try await node.call(.patch, "/v1/customers/\(customer)", #"{"reference": "7"}"#)
        #expect(nameless.text.contains("1 to 100") && !nameless.hasPrivateText)
        #expect(try await node.ask(.get, number, as: .carrier).text.contains(#"name="notes""#))
        #expect(try await !node.call(.post, Self.load + "&dryRun=true", Self.billing).text.contains("sl1A"))

        #expect(try await node.must(.post, Self.load, Self.billing)["changed"] == .number("2"))
        let after = try await node.must(.get, "/v1" + number)
        for name in ["customer", "gusi", "notes", "tags", "reference", "custom"] {
            #expect(after[name] == before[name])
        }
        #expect(try await node.must(.get, "/v1/customers/hush-1")["name"]?.string == "Hush Corp")
    }

    @Test("No input takes sealed text, which the node would open")
    func inputs() async throws {
        let order = try await requestPorts()
        let (text, free) = (SealedText.mark + "AAAA", "/numbers/\(WebFixture.number)")
        let (verizon, telnyx) = (own.core.verizonToken, own.core.telnyxToken)
        let fields = ["notes", "tags", "reference", "custom.plan"]
        let details = ["name", "accountNumber", "postalCode", "authorisedOn", "documentsURL"]
        let listed = #"{"numbers": ["\#(WebFixture.number)"], "dueAt": "\#(due)", @}"#
        let rejection = #"{"cause": "not-authorised", @}"#
        let requests: [(HTTPRequest.Method, String, String, [String], String)] = [
            (.patch, free, "{@}", fields + ["addTags"], verizon),
            (.post, "/numbers/+12122200773/allocate", "{@}", fields, verizon),
            (
                .post, "/orders", #"{"operation": "allocate", "numbers": ["+12122200773"], "fields": {@}}"#, fields,
                verizon
            ),
            (.patch, "/customers/\(customer)", "{@}", ["name", "reference"], verizon),
            (.patch, "/customers/\(customer)", #"{"contact": {@}}"#, ["name"], verizon),
            (.post, "/hooks", "{@}", ["url"], cluster.alpha.token),
            (.post, free + "/port", "{@}", details, telnyx),
            (.post, number + "/port/resubmit", "{@}", details, telnyx),

            (.post, "/port-ins", listed, details + ["reference", "remarks"], telnyx),
            (.post, number + "/port/reject", rejection, ["remarks"], verizon),
            (.post, order + "/reject", rejection, ["remarks"], verizon),
        ]
        for (method, path, body, names, token) in requests {
            for name in names {
                let reply = try await own.call(
                    method,
                    "/v1" + path,
                    body.replacing("@", with: #""\#(name)": "\u0001sl1AAAA""#),
                    as: token
                )
                #expect(
                    try JSONParser.parse(reply.text)["field"]?.string?.hasSuffix(name) == true
                        && reply.text.contains("must"),
                    "\(path): \(reply.text)"
                )
            }
        }
        for column in fields {
            let reply = try await own.call(.post, Self.load, "number,\(column)\n+12122200773,\(text)\n")
            #expect(
                try await own.must(.get, "/v1/numbers/+12122200773")["state"]?.string == "available",
                "\(column): \(reply.text)"
            )
        }
        let forms = [
            (free + "/update", "notes"), ("/customers", "name"), (number + "/port/reject", "remarks"),
            (order + "/reject", "remarks"),
        ]
        for (path, name) in forms {
            let form = [name: text, "cause": "not-authorised", "all": "1"]
            #expect(try await own.post(path, as: .carrier, form).text.contains("must not contain control"), "\(path)")
        }
        // A file's customer cells lose the control character, which leaves plain text.
        try await own.must(.post, Self.load, "number,customer_name,account_number\n+12122200773,\(text),\(text)\n")
        #expect(try await own.must(.get, "/v1/customers/sl1AAAA")["name"]?.string == "sl1AAAA")
    }
}

extension WebFixture {
    /// Sends JSON or CSV to the API, by default with Verizon's API key.
    fileprivate func call(_ method: HTTPRequest.Method, _ path: String, _ body: String? = nil, as token: String? = nil)
        async throws -> Reply
    {
        var headers: HTTPFields = [.authorization: "Bearer " + (token ?? core.verizonToken)]
        headers[.contentType] = body.map { $0.hasPrefix("{") ? "application/json" : "text/csv" }
        return try await ask(method, path, body: body, headers: headers)
    }

    /// The node's own export, and one that a client makes from the list, as the command line of 0.5.0 does.
    fileprivate func exports(as token: String? = nil) async throws -> [String] {
        let columns = ["number", "version", "notes", "tags", "reference", "plan"]
        let items = try await must(.get, "/v1/numbers", as: token)["items"]?.elements ?? []
        let rows = [columns] + items.map { columns.map($0.cell) }
        return [
            try await call(.get, "/v1/numbers/export", as: token).text,
            rows.map { $0.map { "\"\($0)\"" }.joined(separator: ",") + "\n" }.joined(),
        ]
    }

    @discardableResult
    fileprivate func must(_ method: HTTPRequest.Method, _ path: String, _ body: String? = nil, as token: String? = nil)
        async throws -> JSONValue
    {
        let reply = try await call(method, path, body, as: token)
        try #require(reply.status < 300, "\(path): \(reply.text)")
        return try JSONParser.parse(reply.text)
    }
}

extension WebFixture.Reply {
    /// Every envelope starts with an A, and each format has its own way to write the control character before it.
    fileprivate var hasPrivateText: Bool { text.contains("sl1A") || text.contains("hush") || text.contains("Hush") }
}

extension JSONValue {
    /// A number's field as a client would put it in a table, where a missing value is blank.
    fileprivate func cell(_ name: String) -> String {
        let value = self[name] ?? self["custom"]?[name] ?? .null
        if case .number(let text) = value { return text }
        return (value.elements ?? [value]).compactMap(\.string).joined(separator: ",")
    }
}
