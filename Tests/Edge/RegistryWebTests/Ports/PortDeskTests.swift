import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Testing

/// Verizon's staff are the losing desk for Telnyx's ports, and the gaining desk for the numbers that Telnyx holds.
@Suite("The porting desk", .inEachCountry)
struct PortDeskTests {
    private var web: WebFixture
    private let world: CustomerWorld

    private var registry: Registry { web.core.registry }
    private var telnyx: Caller { web.core.telnyxCaller }

    init() async throws {
        web = try await WebFixture()
        world = try await CustomerWorld(web.core)
    }

    private func page(_ path: String, as visitor: WebFixture.Visitor = .carrier) async throws -> String {
        try await web.ask(.get, path, as: visitor).text
    }

    private func newSession() async throws -> String {
        let name = LogInName.account(try #require(MailAddress("carrier@test.example")))
        return try await registry.sessions.logIn(name, password: WebFixture.password, from: RequestOrigin()).token.text
    }

    private func form(_ action: String, in page: String) throws -> [String: String] {
        try #require(PageForm.all(in: page, at: "").first { $0.action == action }).values
    }

    /// Gives numbers to a customer of Telnyx.
    private func telnyxNumbers(_ count: Int) async throws -> (numbers: [TelephoneNumber], customer: CustomerID) {
        var draft = CustomerDraft()
        draft.name = "Zenith"
        let id = try await registry.customers.add(draft, world.request(telnyx)).record.id
        let numbers = world.numbers(count)
        let changes = try NumberChanges(["customer": id.description])
        _ = try await registry.jobs.place(
            JobSpec(operation: .allocate, selection: .numbers(numbers), changes: changes),
            world.request(telnyx)
        )
        return (numbers, id)
    }

    private func order(at path: String?) async throws -> PortRecord {
        try await world.portOrder(try #require(Identifier(uuid: String(path?.suffix(36) ?? ""))))
    }

    private func attention(_ path: String) async throws -> [String] {
        let text = try await page(path)
        let badge = text.firstMatch(of: /badge-count">([^<]+)</)?.1 ?? "0"
        return [badge, try #require(text.firstMatch(of: /id="tile-attention"[^>]*><span[^>]*>([^<]+)</)).1].map(
            String.init
        )
    }

    @Test("The badge, the tiles and the table agree, and the table sorts and exports all of its pages")
    func table() async throws {
        let numbers = try await world.allocate(54, to: world.acme)
        let id = try await world.order(Array(numbers[52...]))
        for number in numbers[..<52] {
            _ = try await registry.ports.request(of: number, to: nil, pin: nil, world.request(telnyx))
        }
        for path in ["/home", "/ports", "/ports?q=nothing"] { #expect(try await attention(path) == ["53", "53"]) }
        let first = try await page("/ports?view=attention&sort=number&order=descending")
        #expect(first.contains("1 to 50 of 53 ports") && first.contains(id.uuid) && !first.contains("\(numbers[0])"))
        let next = PageForm.unescaped(String(try #require(first.firstMatch(of: /href="([^"]+)" rel="next"/)).1))
        let second = try await page(next)
        #expect(second.contains("51 to 53 of 53 ports") && second.contains("\(numbers[0])"))
        #expect(try await page("/ports?q=secret").contains(">1 port<"))
        let (one, other) = ("%2B" + numbers[0].digits, "%2B" + numbers[2].digits)
        #expect(try await page("/ports?q=\(one)+\(other)").contains(">2 ports<"))
        #expect(try await page("/ports?q=\(one)+to+\(other)").contains(">3 ports<"))
        #expect(try await page("/numbers?q=\(one)+\(other)").contains("not a list"))
        #expect(try await page("/ports/export").split(whereSeparator: \.isNewline).count == 54)
        #expect(try await page("/numbers?q=acme").contains("/numbers?customer=\(world.acme)"))
        #expect(try await page("/ports/export?format=xlsx").hasPrefix("PK"))
        let export = try await page("/port-orders/\(id.uuid)/export")
        #expect(export.contains("\(numbers[53].digits),Awaiting response,,acme,acme,\(id.uuid),SECRET"), "\(export)")
        #expect(try await page("/port-orders/" + id.uuid).contains("/customers/\(world.acme)"))
        let administrators = try await page("/port-orders/" + id.uuid, as: .systemAdministrator)
        #expect(!administrators.contains("acme"))
    }

    @Test("One number and an order have the same steps on the same page", arguments: [1, 2])
    func samePage(count: Int) async throws {
        let numbers = try await telnyxNumbers(count).numbers
        let (verizon, due) = (web.core.verizonCaller, web.core.clock.now.adding(days: 12))
        var path = "/numbers/\(numbers[0])/port"
        if count == 1 {
            _ = try await registry.ports.request(of: numbers[0], to: nil, pin: nil, world.request(verizon))
        } else {
            let placed = try await registry.portOrders.place(
                .init(numbers: numbers, dueAt: due),
                world.request(verizon)
            )
            path = "/port-orders/" + (try #require(placed.order).record.id.uuid)
        }
        var web = web
        func submit(_ verb: String, _ fields: [String: String] = [:]) async throws -> String {
            let form = try form(path + "/" + verb, in: try await web.ask(.get, path, as: .carrier).text).merging(fields)
            { $1 }
            let reply = try await web.post(path + "/" + verb, as: .carrier, form)
            return reply.status == 303 ? try await web.ask(.get, path, as: .carrier).text : reply.text
        }
        #expect(try await submit("remark", ["text": "<b>Ready?"]).contains("<q>&lt;b&gt;Ready?</q>"))
        #expect(try await submit("remark", ["text": " "]).contains("must not be blank"))
        let corrected = try await submit("correct", ["accountNumber": "Z-4711"])
        #expect(corrected.contains("Details corrected") && corrected.contains("<dd>Z-4711</dd>"))
        #expect(try await submit("move", ["due": "2026-02-13T22:00"]).contains("Rescheduled to Fri"))
        // Silence approves the port, and its day begins.
        web.core.clock.advance(days: 13)
        web.sessions[.carrier] = try await newSession()
        #expect(try await web.ask(.get, "/ports?view=scheduled", as: .carrier).text.contains("You can port now"))
        #expect(try await submit("now").contains("Started early"))
    }

    @Test("A number's page starts with its customer, its route and Edit, and only its carrier sees the customer")
    func numberPage() async throws {
        let path = "/numbers/\(try await world.allocate(1, to: world.acme)[0])"
        let text = try await page(path)
        let marks = [
            #"href="/customers/\#(world.acme)">acme<"#, #"id="route""#, #"id="edit""#, "Caller name</a></dt>",
            #"id="porting""#,
        ]
        let places = try marks.map { try #require(text.firstRange(of: $0), "\($0)").lowerBound }
        #expect(places == places.sorted())
        for visitor in [WebFixture.Visitor.nobody, .systemAdministrator] {
            #expect(try await !page(path, as: visitor).contains(#"id="customer""#))
        }
    }

    @Test("The PIN survives the check without appearing in the page, and is never dropped silently")
    func keptPIN() async throws {
        let (numbers, customer) = try await telnyxNumbers(4)
        let issued = try await registry.ports.setPIN(ofCustomer: customer, nil, world.request(telnyx))
        let pin = try #require(issued.pin).text
        // It is 7:00 AM in New York, and this time has already passed in UTC.
        let typed = ["pin": pin, "due": home.choose(us: "2026-01-31T07:05", gb: "2026-01-31T12:05"), "run": "dry"]
        let check = try await web.post("/ports/new", as: .carrier, typed).text
        #expect(check.contains("4 numbers can be ported") && check.contains("PIN verified") && !check.contains(pin))
        #expect(check.contains(">\(home)2127360000 to \(home)2127360003<"))
        var fields = try WebFixture.portForm(in: check)
        fields["run"] = "checked"
        let lost = try await web.post("/ports/new", as: .carrier, fields.merging(["pin.kept": ""]) { $1 })
        #expect(lost.status == 422 && lost.text.contains("must be entered again"))
        #expect(try await web.post("/ports/new", as: .ocnManager, fields).status == 422)
        let edited = try await web.post(
            "/ports/new",
            as: .carrier,
            fields.merging(["csv": "\(numbers[0])"]) { $1 }
        )
        #expect(edited.location == nil && edited.text.contains("You changed the form"))
        let placed = try await web.post("/ports/new", as: .carrier, fields)
        let order = try await order(at: placed.location)
        #expect(order.pin != nil && order.state == .approved && order.numbers == numbers)
        #expect(try await web.post("/ports/new", as: .carrier, fields).location == placed.location)
    }

    @Test("A single request that is refused for another field keeps its PIN out of sight")
    func refusedRequest() async throws {
        let typed = ["csv": "\(WebFixture.number)", "pin": "480215", "ocn": "No Such Carrier"]
        let refused = try await web.post("/ports/new", as: .subscriber, typed)
        #expect(
            refused.status == 422 && refused.text.contains(#"value="••••""#) && !refused.text.contains("480215")
        )
    }

    /// Sends the form for the failed numbers, as the port's page has filled it in.
    private func resubmit(_ path: String, _ edits: [String: String] = [:]) async throws -> WebFixture.Reply {
        let text = try await page(path)
        var values = try #require(PageForm.all(in: text, at: path).first { $0.action == path + "/resubmit" }).values
        values["csv"] = text.firstMatch(of: /id="failed-list"[^>]*>([^<]*)</).map { String($0.1) }
        values["due"] = text.firstMatch(of: /id="failed-due"[^>]*value="([^"]*)"/).map { String($0.1) }
        return try await web.post(path + "/resubmit", as: .carrier, values.merging(edits) { $1 })
    }

    @Test("A refused resubmission keeps its list in its own form, and an empty one requests nothing")
    func refusedResubmission() async throws {
        let numbers = try await telnyxNumbers(3).numbers
        let path = try #require(try await web.portIn(as: .carrier, ["csv": "212-736-0000 to 212-736-0002"]).location)
        let (id, request) = (try await order(at: path).id, world.request(telnyx))
        _ = try await registry.ports.take(.reject(.notAuthorised), onOrder: id, numbers: [numbers[0]], request)
        let refused = try await resubmit(path, ["csv": "\(numbers[1]), \(numbers[0])"])
        #expect(refused.status == 422 && refused.text.ranges(of: "\(numbers[1]), ").count == 1)
        #expect(try await resubmit(path, ["csv": ""]).status == 422)
    }

    @Test("Rejected numbers can be resubmitted after another step, and the disputed rest can be resumed")
    mutating func disputedRest() async throws {
        let numbers = try await telnyxNumbers(3).numbers
        let path = try #require(try await web.portIn(as: .carrier, ["csv": "212-736-0000 to 212-736-0002"]).location)
        let id = try await order(at: path).id
        _ = try await registry.ports.take(
            .reject(.notAuthorised),
            onOrder: id,
            numbers: [numbers[0]],
            world.request(telnyx)
        )
        let form = try #require(
            PageForm.all(in: try await page(path), at: path).first { $0.action == path + "/resubmit" }
        )
        _ = try await registry.ports.take(.dispute(.general), onOrder: id, world.request(telnyx))
        web.core.clock.advance(seconds: 6 * 3_600)
        web.sessions[.carrier] = try await newSession()
        #expect(try await page(path).contains("Resume port"))
        let again = try await web.post(
            path + "/resubmit",
            as: .carrier,
            form.values.merging(["csv": "\(numbers[0])"]) { $1 }
        )
        #expect(try await order(at: again.location).numbers == [numbers[0]])
        #expect(try await web.post(path + "/resubmit", as: .carrier).location == path)
        #expect(try await order(at: path).state == .requested)
    }

    @Test("A resubmitted order stays in its list, where a closed port shows no deadline")
    func listOfResubmission() async throws {
        let numbers = try await telnyxNumbers(4).numbers
        let table =
            "Number,Account Number\n" + numbers.indices.map { "\(numbers[$0]),\($0 / 2)1" }.joined(separator: "\n")
        _ = try await web.portIn(as: .carrier, ["csv": table])
        let path = try #require(try await web.ask(.get, "/numbers/\(numbers[0])/port", as: .carrier).location)
        let first = try await order(at: path)
        _ = try await registry.ports.take(.reject(.notAuthorised), onOrder: first.id, world.request(telnyx))
        let new = try #require(try await resubmit(path).location)
        let list = try await order(at: new).list
        #expect(list != nil && list == first.list)
        let siblings = try #require(try await page(new).split(separator: #"id="siblings""#).last)
        #expect(siblings.ranges(of: "Response due</span>").count == 1 && siblings.contains("Closed "))
    }

    @Test("A refused dispute leaves the form that removes numbers closed and empty")
    func refusedDispute() async throws {
        let numbers = [WebFixture.number] + (try await world.allocate(1, to: world.acme))
        let path = "/port-orders/" + (try await world.order(numbers)).uuid
        let refused = try await web.post(path + "/dispute", as: .carrier, ["all": "1", "cause": "passcode-mismatch"])
        #expect(refused.status == 422 && refused.text.contains(#"name="all" value="1"> All in this port"#))
    }

    @Test("A preview says what is wrong with a range, and that the account number is missing")
    func previewHints() async throws {
        let number = try await telnyxNumbers(1).numbers[0]
        let typed = ["csv": "\(number)\n\(home)2127360109 to 0101\n+44 1632 960400-0410", "name": "Zenith"]
        let text = try await web.post("/ports/new", as: .carrier, typed).text
        for hint in ["ends before it starts", "write “to” between its ends", "There is no account number"] {
            #expect(text.contains(hint), "\(hint)")
        }
    }

    @Test("The losing carrier of a single port is told how far it can postpone it")
    func latestDate() async throws {
        let request = RegistryFixture.request("ask", web.core.telnyxCaller)
        _ = try await registry.ports.request(of: WebFixture.number, to: nil, pin: nil, isSimple: false, request)
        let path = "/numbers/\(WebFixture.number)/port"
        _ = try await registry.ports.take(
            .move(to: web.core.clock.now.adding(days: 1)),
            onPortOf: WebFixture.number,
            world.request(telnyx)
        )
        #expect(try await page(path).contains(/at most \d business days after/))
    }

    @Test("Rejected numbers are corrected on their order's page, and the two orders link to each other")
    func correctedOrder() async throws {
        let numbers = try await telnyxNumbers(4).numbers
        let typed = [
            "csv": "212-736-0000 to 212-736-0003", "due": "2026-02-20T22:00", "name": "Zenith",
            "accountNumber": "4711", "documentsURL": "https://files.example/loa",
        ]
        let path = try #require(try await web.portIn(as: .carrier, typed).location)
        let id = try await order(at: path).id
        func reject(_ number: TelephoneNumber) async throws {
            let step = PortStep.reject(.accountNumberMismatch)
            _ = try await registry.ports.take(step, onOrder: id, numbers: [number], world.request(telnyx))
        }
        try await reject(numbers[1])
        #expect(try await attention("/home") == ["1", "1"])
        let rejected = try await page(path)
        #expect(rejected.contains("1 number rejected</strong> by Telnyx LLC") && rejected.contains("files.example"))
        #expect(rejected.contains("4 numbers requested</strong> by carrier@test.example"))
        #expect(rejected.contains("Port of 3 of 4 numbers"))
        #expect(try await page("/ports").contains("Order for 3 of 4 numbers"))
        let export = try await page("/ports/export")
        #expect(export.contains("1 of 4 numbers rejected: the account") && export.contains(",4,1"), "\(export)")
        let new = try #require(try await resubmit(path, ["accountNumber": "4712"]).location)
        let (correction, dueAt) = (try await order(at: new), try await order(at: path).dueAt)
        #expect(correction.dueAt == dueAt)
        #expect(correction.numbers == [numbers[1]] && correction.details.name == "Zenith")
        #expect(correction.details.accountNumber == "4712")
        let original = try await page(path)
        #expect(original.contains(new) && !original.contains("Correct and resubmit"))
        #expect(original.contains("1 number resubmitted</strong> by carrier@test.example"))
        #expect(try await page(new).contains("href=\"\(path)\""))
        #expect(try await attention("/home") == ["0", "0"])
        try await reject(numbers[2])
        #expect(try await attention("/home") == ["1", "1"])
        #expect(try await web.post(path + "/dismiss", as: .carrier).status == 303)
        #expect(try await attention("/home") == ["0", "0"])
    }

    @Test("Numbers that failed for different reasons are resubmitted one reason at a time")
    func reasons() async throws {
        let numbers = try await telnyxNumbers(4).numbers
        let typed = ["csv": "212-736-0000 to 212-736-0003", "due": "2026-02-20T22:00"]
        let path = try #require(try await web.portIn(as: .carrier, typed).location)
        for (cause, rejected) in [(PortCause.numberNotServed, numbers[..<1]), (.notAuthorised, numbers[1..<3])] {
            web.core.clock.advance(seconds: 1)
            let (id, request) = (try await order(at: path).id, world.request(telnyx))
            _ = try await registry.ports.take(.reject(cause), onOrder: id, numbers: Array(rejected), request)
        }
        for expected in [numbers[1..<3], numbers[..<1]] {
            let placed = try await resubmit(path)
            #expect(try await order(at: placed.location).numbers == Array(expected))
        }
    }

    @Test("A merger leaves nothing to correct for the numbers that it gave to the gaining carrier")
    func merged() async throws {
        let numbers = try await telnyxNumbers(4).numbers
        let typed = ["csv": "212-736-0000 to 212-736-0002", "due": "2026-02-20T22:00"]
        let path = try #require(try await web.portIn(as: .carrier, typed).location)
        let (id, cause) = (try await order(at: path).id, PortCause.numberNotServed)
        let rejected = Array(numbers[..<2])
        _ = try await registry.ports.take(.reject(cause), onOrder: id, numbers: rejected, world.request(telnyx))
        let correction = try #require(try await resubmit(path, ["csv": "\(numbers[0])"]).location)
        _ = try await web.portIn(as: .carrier, ["csv": "\(numbers[3])"])
        _ = try await registry.ports.take(.reject(cause), onPortOf: numbers[3], world.request(telnyx))
        #expect(try await attention("/home") == ["2", "2"])

        let scope = MergerScope(source: RegistryFixture.telnyx, target: RegistryFixture.verizon)
        _ = try await registry.mergers.start(scope, world.request(web.core.administrator))
        await registry.mergers.workOnce()
        #expect(try await attention("/home") == ["0", "0"])
        for address in [path, correction] {
            let text = try await page(address)
            #expect(text.contains("1 number canceled because the two carriers merged</strong></div>"))
            #expect(!text.contains("different carrier") && !text.contains("Correct and resubmit"))
        }
        #expect(try await !page("/numbers/\(numbers[3])/port").contains("Correct and resubmit"))
    }

    @Test("A rejected port is corrected on its own page")
    func correctedPort() async throws {
        let number = try await telnyxNumbers(1).numbers[0]
        let path = "/numbers/\(number)/port"
        _ = try await web.portIn(as: .carrier, ["csv": "\(number)", "accountNumber": "4711"])
        _ = try await registry.ports.take(.reject(.accountNumberMismatch), onPortOf: number, world.request(telnyx))
        let home = try await page("/home")
        #expect(home.contains(path) && home.contains("The account number does not match"))
        var fields = try form(path + "/resubmit", in: try await page(path))
        #expect(fields["accountNumber"] == "4711")
        fields["accountNumber"] = "4712"
        let unsafe = fields.merging(["documentsURL": "javascript:alert(1)"]) { $1 }
        #expect(try await web.post(path + "/resubmit", as: .carrier, unsafe).status == 422)
        #expect(try await web.post(path + "/resubmit", as: .carrier, fields).location == path)
        #expect(try await world.record(number)?.port?.details.accountNumber == "4712")
        #expect(try await page(path).contains("Resubmitted</strong> by carrier@test.example"))
        #expect(try await attention("/home") == ["0", "0"])
    }

    @Test("Each role's home page shows what that role has to do")
    func homes() async throws {
        #expect(try await web.ask(.get, "/home", as: .subscriber).location == "/my-number")
        #expect(try await web.ask(.get, "/home", as: .customer).location == "/my-numbers")
        #expect(
            try await web.portIn(as: .subscriber, ["csv": "\(WebFixture.number)", "ocn": "Telnyx"])
                .status == 303
        )
        let subscribers = try await page("/numbers/\(WebFixture.number)", as: .subscriber)
        #expect(subscribers.contains("The subscriber asked to port this number") && subscribers.contains("Stop port"))
        #expect(
            try await page("/my-numbers/export", as: .customer).contains("assigned,JANE DOE,,off,Telnyx LLC (073H)")
        )
        for visitor in [WebFixture.Visitor.carrier, .ocnManager] {
            #expect(try await page("/home", as: visitor).contains("Approve or reject"))
        }
        let draft = BlockRequestDraft(areaCode: try #require(AreaCode("\(home.code)-212")), purpose: "A new campus")
        _ = try await registry.blockRequests.ask(draft, for: nil, world.request(telnyx))
        #expect(!(try await page("/home")).contains("A new campus"))
        let quiet = try await page("/home", as: .systemAdministrator)
        #expect(quiet.contains("A new campus") && quiet.contains("No port needs attention"))
        #expect(
            try await web.post("/numbers/\(WebFixture.number)/port/dispute", as: .carrier, ["cause": "general"]).status
                == 303
        )
        #expect(try await page("/home", as: .systemAdministrator).contains("In conflict"))
    }
}
