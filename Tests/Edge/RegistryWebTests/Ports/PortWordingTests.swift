import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("Port pages speak of the user's task")
struct PortWordingTests {
    private let web: WebFixture
    private let path = "/numbers/\(WebFixture.number)"
    private let typed = ["csv": "\(WebFixture.number)"]

    private var registry: Registry { web.core.registry }

    init() async throws {
        web = try await WebFixture()
    }

    private func page(_ path: String, as visitor: WebFixture.Visitor = .carrier) async throws -> String {
        try await web.ask(.get, path, as: visitor).text
    }

    @Test("A number's page shows its route in the order in which a switch tries it")
    func routeOrder() async throws {
        let fields = [
            "reachability": "sip:wrong@old.example", "old.reachability": "", "routingNumber": "+12129990005",
            "old.routingNumber": "",
        ]
        #expect(try await web.post(path + "/update", as: .carrier, fields).status == 303)
        let route = try await page(path)
        #expect(route.contains(/First to sip:wrong@old\.example\.<\/p>\s*<p[^>]*>Otherwise, through the switch/))
        #expect(route.contains("which is set for this number."))
        #expect(try await !page(path, as: .nobody).contains("old.example"))
    }

    private func request() async throws {
        let request = RegistryFixture.request("ask", web.core.telnyxCaller)
        _ = try await registry.ports.request(of: WebFixture.number, to: nil, pin: nil, request)
    }

    /// Orders the number for Telnyx, and returns the order's path.
    private func order() async throws -> String {
        let draft = PortOrderDraft(numbers: [WebFixture.number], dueAt: web.core.clock.now.adding(days: 10))
        let answer = try await registry.portOrders.place(draft, RegistryFixture.request("place", web.core.telnyxCaller))
        return "/port-orders/" + (try #require(answer.order)).record.id.uuid
    }

    /// The entries of the number's history, newest first, such as `Ported by the registry`.
    private func history(as visitor: WebFixture.Visitor = .carrier) async throws -> [String] {
        try await page(path + "/history", as: visitor)
            .matches(of: /<strong>([^<]*)<.strong> <span\s+class="muted">(by [^<]*)</).map { "\($0.1) \($0.2)" }
    }

    @Test("A port to the number's own carrier says so")
    func alreadyYours() async throws {
        let own = try await web.post("/ports/new", as: .carrier, typed).text
        #expect(own.contains("<strong>This number is already yours.</strong>") && !own.contains("invalid value"))
        let fields = typed.merging(["ocn": "9104"]) { $1 }
        let subscribers = try await web.post("/ports/new", as: .subscriber, fields).text
        #expect(subscribers.contains("This number is already with Verizon New York"))
    }

    @Test("Errors lead with what is wrong, without the API's terms")
    func errors() async throws {
        let name = try await web.post(path + "/update", as: .carrier, ["cnam": String(repeating: "A", count: 16)]).text
        #expect(name.contains("<strong>Caller name must") && !name.contains("invalid value"))
        let invited = try await web.post("/people", as: .ocnManager, ["mail": "carrier@test.example", "name": "Desk"])
        #expect(invited.text.contains("be used for a new account") && !invited.text.contains("already exists"))
        let twice = try await web.post("/area-codes", as: .systemAdministrator, ["code": "212"]).text
        #expect(twice.contains("This area code is already in the registry."))
        let moved = try await web.post(try await order() + "/move", as: .carrier, ["due": "2026-06-01T22:00"]).text
        #expect(moved.contains(/<strong>Due date must be the agreed \w{3}, Feb \d+, \d+:\d\d [AP]M ET; ask/))
    }

    @Test("A subscriber confirms a PIN port, lands on the number's page, and the history says Ported")
    func ownPort() async throws {
        let made = try await web.post(path + "/pin", as: .subscriber, ["mode": "generate"]).text
        let pin = String(try #require(made.firstMatch(of: /id="secret">([^<]+)</)).1)
        #expect(
            try await web.post("/ports/new", as: .subscriber, typed.merging(["ocn": "073H", "pin": pin]) { $1 }).text
                .contains("Your service with the current one ends")
        )
        let carriers = try await page("/ports/new?number=2122200123")
        #expect(carriers.contains(/name="pin"[^>]*autofocus/))
        let reply = try await web.portIn(
            as: .subscriber,
            typed.merging(["ocn": "073H", "pin": pin]) { $1 }
        )
        #expect(reply.location == path && reply.notice.hasSuffix("0123 is now with Telnyx LLC."))
        #expect(try await page(path, as: .nobody).contains(#"Calls go to</h2><p class="cnam">Telnyx LLC"#))
        #expect(try await history(as: .systemAdministrator).first?.hasPrefix("Ported by") == true)
        #expect(try await page("/activity").contains("<strong>Ported</strong>"))
    }

    @Test("A number's page shows its LRN, and folds identifiers and versions away")
    func internals() async throws {
        try #require(
            try await web.post(path + "/update", as: .carrier, ["routingNumber": "+12122200000"]).status == 303
        )
        #expect(try await page(path, as: .nobody).contains(/LRN<.a> <span class="tabular">[^<]*0000</))
        try #require(try await web.post(path + "/release", as: .carrier).status == 303)
        let text = try await page(path)
        let visible = text.replacing(/<details[\s\S]*?<.details>/, with: "").replacing(/<[^>]*>/, with: " ")
        #expect(text.contains("GUSI") && !visible.contains("Calls go to"))
        #expect(!visible.contains(/GUSI|Version|hash|\d{4}-\d\d-\d\dT|[0-9a-f]{8}-[0-9a-f]{4}-/))
    }

    @Test("History and Activity name who acted on an order, as far as the reader may know")
    func orderActors() async throws {
        let order = try await order()
        try #require(try await web.post(order + "/approve", as: .carrier).status == 303)
        try #require(try await web.post(path + "/port/cancel", as: .customer).status == 303)
        #expect(
            try await history().prefix(3) == [
                "Port canceled by customer@test.example, customer",
                "Port approved by carrier@test.example, number administrator",
                "Port requested by Telnyx LLC (073H), number administrator",
            ]
        )
        #expect(try await page("/activity").contains(">customer@test.example<"))
        let subscribers = try await history(as: .subscriber).prefix(3)
        #expect(subscribers.contains { $0.hasPrefix("Port approved by Verizon") })
        #expect(!subscribers.contains { $0.contains("@") })
        let token = try #require(web.sessions[.carrier])
        let api = try await web.ask(.get, "/v1\(path)/history", headers: [.authorization: "Bearer " + token]).text
        #expect(api.contains(/"actor":"node:[^{}]*"initiator":"customer@test.example"/))
    }

    @Test("The history names who approved a reversal")
    func reversalActor() async throws {
        let handOver = RegistryFixture.request("hand-over", web.core.verizonCaller)
        _ = try await registry.ports.handOver(WebFixture.number, to: RegistryFixture.telnyx, handOver)
        let request = RegistryFixture.request("reverse", web.core.telnyxCaller)
        let asked = try await registry.portReversals.request(.number(WebFixture.number), cause: .wrongNumber, request)
        _ = try await web.post("/port-reversals/\(asked.record.id.uuid)/approve", as: .carrier)
        #expect(try await history().first == "Port reversed by carrier@test.example, number administrator")
    }

    @Test("A whole order is rejected or canceled with one form, after a question", arguments: ["reject", "cancel"])
    func wholeOrder(verb: String) async throws {
        let order = try await order()
        let text = try await page(order, as: .systemAdministrator)
        for title in ["Approve port", "Cancel port"] {
            #expect(text.contains("name=\"confirmTitle\" value=\"\(title)\""), "\(title)")
        }
        let forms = PageForm.all(in: text, at: order)
        var values = try #require(forms.first { $0.action == "\(order)/\(verb)" }).values
        values["cause"] = "not-authorised"
        let asking = values.merging(["confirm": "Sure?"]) { $1 }
        let question = try await web.post("\(order)/\(verb)", as: .systemAdministrator, asking)
        #expect(question.text.contains("These numbers stay where they are: \(WebFixture.number)"))
        let reply = try await web.post("\(order)/\(verb)", as: .systemAdministrator, values)
        #expect(reply.notice == "The port of \(WebFixture.number) was \(verb == "reject" ? "rejected" : "canceled").")
    }

    @Test("Only the carriers see the remarks on a single rejection, and a resubmission ends them")
    func remarks() async throws {
        try await request()
        let fields = ["cause": "not-authorised", "remarks": "<b>Call us"]
        let long = fields.merging(["remarks": String(repeating: "x", count: 501)]) { $1 }
        #expect(try await web.post(path + "/port/reject", as: .carrier, long).status == 422)
        #expect(try await web.post(path + "/port/reject", as: .carrier, fields).notice.hasSuffix("was rejected."))
        let shown = try await page(path + "/port")
        #expect(shown.ranges(of: "<q>&lt;b&gt;Call us</q>").count == 2, "in the status and in the timeline")
        for visitor in [WebFixture.Visitor.subscriber, .customer, .nobody] {
            #expect(try await !page(path, as: visitor).contains("Call us"))
        }
        let queue = try await page("/ports?ocn=073H", as: .systemAdministrator)
        #expect(queue.contains(#/Resubmit by</span> \w{3}, \w{3} \d+,/#))
        let again = RegistryFixture.request("again", web.core.telnyxCaller)
        let record = try await registry.ports.take(.resubmit(), onPortOf: WebFixture.number, again).record
        #expect(record.port?.details.answer == nil)
    }

    @Test("The remarks on a dispute end when it expires")
    func expiredDispute() async throws {
        try await request()
        let dispute = RegistryFixture.request("dispute", web.core.verizonCaller)
        let answer = try await registry.ports.take(
            .dispute(.general),
            onPortOf: WebFixture.number,
            remarks: "Call us",
            dispute
        )
        let record = answer.record
        #expect(record.port?.details.answer == "Call us")
        let port = try #require(record.settled(at: web.core.clock.now.adding(days: 31)).port)
        #expect(port.state == .expired && port.details.answer == nil)
    }

    @Test("The clerk, the customer and the subscriber read the same deadline")
    func deadline() async throws {
        try await request()
        let due = String(try #require(try await page("/ports").firstMatch(of: /"FOC">([^<]*)</)).1)
        #expect(due.wholeMatch(of: /\w{3}, Feb \d, 11:59 PM ET/) != nil)
        #expect(try await page("/my-numbers", as: .customer).contains(due))
        #expect(try await page(path, as: .subscriber).contains(due))
    }
}

extension WebFixture.Reply {
    /// The notice that the next page will show.
    var notice: String {
        let cookie = cookies.first { $0.contains("notice=") } ?? ""
        let value = String(cookie.drop { $0 != "=" }.dropFirst().prefix { $0 != ";" })
        return value.replacing(/%([0-9A-Fa-f]{2})/) { String(UnicodeScalar(UInt8($0.1, radix: 16) ?? 0)) }
    }
}
