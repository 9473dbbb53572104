import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import RegistryWeb
import Testing

@Suite("Porting on the pages", .inEachCountry)
struct PortTests {
    private let path = "/numbers/\(WebFixture.number)"

    private func secret(_ reply: WebFixture.Reply) throws -> String {
        String(try #require(reply.text.firstMatch(of: /id="secret">([^<]+)</)).1)
    }

    /// The other carrier asks for the subscriber's number by the API.
    private func ask(_ web: WebFixture, pin: PINText? = nil, _ id: String = "ask") async throws -> Versioned<
        NumberRecord
    > {
        let request = RegistryFixture.request(id, web.core.telnyxCaller)
        return try await web.core.registry.ports.request(of: WebFixture.number, to: nil, pin: pin, request)
    }

    @Test("A PIN is shown once, in the answer to its form alone, and its page says how long it is good")
    func pin() async throws {
        let web = try await WebFixture()
        #expect(try await web.ask(.get, path, as: .subscriber).text.contains("Generate PIN"))
        let made = try await web.post(path + "/pin", as: .subscriber, ["mode": "generate", "request": "pin-1"])
        #expect(made.status == 200 && made.location == nil, "\(made.text)")
        #expect(made.headers[.cacheControl] == "no-store")
        let pin = try secret(made)
        #expect(try PINText(pin).kind == .generated)
        #expect(!made.cookies.contains { $0.contains(pin) })
        // Sent again, as a reload does, the form does not show it again.
        let again = try await web.post(path + "/pin", as: .subscriber, ["mode": "generate", "request": "pin-1"])
        #expect(again.status == 200 && !again.text.contains("id=\"secret\""))
        for visitor in [WebFixture.Visitor.subscriber, .carrier, .systemAdministrator] {
            let page = try await web.ask(.get, path, as: visitor)
            #expect(!page.text.contains(pin), "\(visitor)")
            #expect(page.text.contains("data-countdown>7 d 0 h<"), "\(visitor)")
        }
        // Nobody else learns that there is one.
        #expect(!(try await web.ask(.get, path)).text.contains("Porting PIN"))
        #expect(try await web.post(path + "/pin/clear", as: .subscriber).status == 303)
        #expect(try await web.ask(.get, path, as: .subscriber).text.contains("Generate PIN"))
    }

    @Test("Where the policy does not allow it, nobody is offered to think up a PIN, and nobody can")
    func chosen() async throws {
        let web = try await WebFixture()
        #expect(!(try await web.ask(.get, path, as: .subscriber)).text.contains("Choose your own PIN"))
        let refused = try await web.post(path + "/pin", as: .subscriber, ["mode": "set", "pin": "480215"])
        #expect(refused.status == 422)
        #expect(!refused.text.contains("480215"))
    }

    @Test(
        "A PIN that is mistyped or too simple is refused with the reason, and not shown again",
        arguments: [
            "", "123", "PIN", "7Q4M-K2XD-9F3T-6", "<script>alert(1)</script>", "\u{202E}480215",
            String(repeating: "9", count: 9_000),
        ]
    )
    func hostilePIN(text: String) async throws {
        let web = try await WebFixture()
        let set = try await web.post(path + "/pin", as: .subscriber, ["mode": "set", "pin": text])
        #expect(set.status == 422, "\(set.status)")
        let asked = try await web.post(
            "/ports/new",
            as: .systemAdministrator,
            ["csv": WebFixture.number.description, "pin": text, "ocn": "073H"]
        )
        // An empty field previews a request without a PIN.
        #expect(asked.status == (text.isEmpty ? 200 : 422))
        if text.utf8.count > 4 {
            #expect(!set.text.contains(text) && !asked.text.contains(text))
        }
    }

    @Test("Several numbers are asked for at once, each with an answer of its own")
    func several() async throws {
        let web = try await WebFixture()
        let pin = try secret(try await web.post(path + "/pin", as: .subscriber, ["mode": "generate"]))
        let request = RegistryFixture.request("other", web.core.verizonCaller)
        let other = RegistryFixture.number("\(home)2122200124")
        _ = try await web.core.registry.numbers.allocate(other, to: nil, changes: .none, request)
        let list = "2122200123, \(pin)\n(212) 220-0124\nnonsense 1\n2122200999\n"
        let reply = try await web.portIn(as: .systemAdministrator, ["csv": list, "ocn": "073H"])
        #expect(reply.status == 200, "\(reply.text)")
        for text in [
            "2 numbers submitted", "0123 is now with Telnyx", "0124 is awaiting a response", "left out: 2 numbers",
        ] { #expect(reply.text.contains(text), "\(text)") }
        #expect(!reply.text.contains(pin))
        #expect(try await web.ask(.get, path).text.contains("Telnyx LLC"))
        // The carrier that lost it sees how it went.
        let desk = try await web.ask(.get, "/ports?ended=1", as: .carrier)
        #expect(desk.text.contains("Completed"))
    }

    @Test("The losing carrier finds what is asked of it at the port desk, and rejects it for a permitted cause only")
    func reject() async throws {
        let web = try await WebFixture()
        _ = try await ask(web)
        #expect(!(try await web.ask(.get, "/help", as: .systemAdministrator)).text.contains("badge-count"))
        let desk = try await web.ask(.get, "/ports", as: .carrier)
        #expect(desk.text.contains("class=\"badge-count\">1<"))
        #expect(desk.text.contains("Awaiting response") && desk.text.contains("Approve"))
        let own = path + "/port"
        let answering = try await web.ask(.get, own, as: .carrier).text
        #expect(
            desk.text.contains(own) && answering.contains("port/approve")
                && answering.contains("Stop port for the customer")
        )
        #expect(
            answering.contains("Acme Inc.")
                && answering.contains(home.choose(us: "11:59 PM ET", gb: "23:59 London time"))
                && !answering.contains(home.choose(us: "12:00 AM", gb: "00:00 London"))
        )
        let general = try await web.post(path + "/port/reject", as: .carrier, ["cause": "general", "next": own])
        #expect(general.status == 422, "\(general.text)")
        let none = try await web.post(path + "/port/reject", as: .carrier, ["cause": "<script>"])
        #expect(none.status == 422)
        let fields = ["cause": "not-authorised", "next": own]
        let rejected = try await web.post(path + "/port/reject", as: .carrier, fields)
        #expect(rejected.status == 303 && rejected.location == own)
        let page = try await web.ask(.get, path, as: .carrier)
        #expect(page.text.contains("Rejected") && page.text.contains("The subscriber did not authorize the port"))
        #expect(!page.text.contains("port/approve"))
        #expect(try await web.ask(.get, "/ports", as: .carrier).text.contains("No open ports"))
    }

    @Test("The subscriber stops a port, and only its gaining carrier can ask again")
    func stop() async throws {
        let web = try await WebFixture()
        _ = try await ask(web)
        let page = try await web.ask(.get, path, as: .subscriber)
        #expect(page.text.contains("Stop port") && page.text.contains("port pending"))
        #expect(!page.text.contains("port/approve") && !page.text.contains("port/reject"))
        // The public sees no port.
        #expect(!(try await web.ask(.get, path)).text.contains("port pending"))
        #expect(try await web.post(path + "/port/approve", as: .subscriber).status == 403)
        #expect(try await web.post(path + "/port/cancel", as: .subscriber).status == 303)
        let stopped = try await web.ask(.get, path, as: .subscriber)
        #expect(stopped.text.contains("Canceled by the subscriber") && !stopped.text.contains("resubmit"))
        #expect(try await web.post(path + "/port/resubmit", as: .systemAdministrator).status == 303)
        #expect(try await web.ask(.get, path, as: .subscriber).text.contains("Awaiting response"))
        // A lock stops it for good.
        #expect(try await web.post(path + "/lock", as: .subscriber).status == 303)
        let locked = try await web.ask(.get, path, as: .subscriber)
        #expect(locked.text.contains("Canceled") && locked.text.contains("Turn off the port lock to generate a PIN"))
        #expect(!locked.text.contains("Generate PIN"))
    }

    @Test("The losing carrier approves, objects once, or hands a number over")
    func approve() async throws {
        let web = try await WebFixture()
        _ = try await ask(web)
        let objected = try await web.post(path + "/port/dispute", as: .carrier, ["cause": "due-date-mismatch"])
        #expect(objected.status == 303)
        let conflict = try await web.ask(.get, path, as: .carrier)
        #expect(conflict.text.contains("In conflict") && !conflict.text.contains("port/dispute"))
        let approved = try await web.post(path + "/port/approve", as: .carrier, [:])
        #expect(approved.status == 303, "\(approved.text)")
        let soon = PortStep.move(to: web.core.clock.now.adding(milliseconds: 120_000))
        for (id, caller) in [("earlier", web.core.telnyxCaller), ("accept", web.core.verizonCaller)] {
            _ = try await web.core.registry.ports.take(
                soon,
                onPortOf: WebFixture.number,
                RegistryFixture.request(id, caller)
            )
        }
        web.core.clock.advance(seconds: 120)
        #expect(try await web.ask(.get, path).text.contains("Telnyx LLC"))
        // It is another carrier's now.
        let back = try await web.post(path + "/port/hand-over", as: .carrier, ["ocn": "9104"])
        #expect(back.status == 403)
        let handed = try await web.post(path + "/port/hand-over", as: .systemAdministrator, ["ocn": "9104"])
        #expect(handed.status == 303, "\(handed.text)")
        #expect(try await web.ask(.get, path).text.contains("Verizon New York"))
    }
}
