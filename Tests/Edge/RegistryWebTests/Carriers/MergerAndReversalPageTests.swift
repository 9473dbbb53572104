import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("Mergers and port reversals in the console", .inEachCountry)
struct MergerAndReversalPageTests {
    private let zone = home.choose(us: "ET", gb: "London time")
    private static var page: String { "/numbers/\(WebFixture.number)" }

    @Test("A merger is reviewed with its counts and conflicts before it starts")
    func merger() async throws {
        let web = try await WebFixture()
        var fields = ["from": "Verizon New York", "to": "073H", "blocks": "212-22"]
        let typo = try await web.post("/mergers/review", as: .systemAdministrator, fields)
        #expect(typo.status == 422 && typo.text.contains("“212-22”") && typo.text.contains("Verizon New York"))

        fields["blocks"] = "\(home.block("212220-0")), \(home.block("212221"))"
        let review = try await web.post("/mergers/review", as: .systemAdministrator, fields)
        #expect(review.text.contains("Neither carrier holds a chosen block"), "\(review.text)")
        let form = try #require(PageForm.all(in: review.text, at: "").first { $0.action == "/mergers" })
        #expect(
            form.values["from"] == "9104"
                && form.values["blocks"] == home.choose(us: "212-220-0 212-221", gb: "+44 2122200xxx, +44 212221xxxx")
        )
        #expect(try await !web.ask(.get, Self.page, as: .systemAdministrator).text.contains("carrier merger"))

        let started = try await web.post("/mergers", as: .systemAdministrator, form.values)
        await web.core.registry.mergers.workOnce()
        let progress = try await web.ask(.get, try #require(started.location), as: .systemAdministrator).text
        #expect(progress.contains("Completed") && progress.contains("1 of 1 number"), "\(progress)")
        let history = try await web.ask(.get, Self.page + "/history", as: .systemAdministrator).text
        #expect(history.contains("Moved by a carrier merger"))
    }

    @Test("A request to reverse a port appears in the other carrier's queue, and its approval on the number's page")
    func reversal() async throws {
        let web = try await WebFixture()
        let registry = web.core.registry
        let handOver = RegistryFixture.request("hand-over", web.core.verizonCaller)
        _ = try await registry.ports.handOver(WebFixture.number, to: RegistryFixture.telnyx, handOver)
        #expect(try await web.ask(.get, Self.page, as: .carrier).text.contains("/reverse\""))
        #expect(try await !web.ask(.get, Self.page, as: .subscriber).text.contains("/reverse\""))
        #expect(try await web.ask(.get, Self.page + "/reverse", as: .carrier).text.contains("Request reversal"))

        let request = RegistryFixture.request("reverse", web.core.telnyxCaller)
        let asked = try await registry.portReversals.request(.number(WebFixture.number), cause: .wrongNumber, request)
        let path = "/port-reversals/\(asked.record.id.uuid)"
        for page in ["/home", "/ports?view=attention", "/port-reversals"] {
            #expect(try await web.ask(.get, page, as: .carrier).text.contains(path), "\(page)")
        }
        #expect(try await web.ask(.get, Self.page + "/reverse", as: .carrier).location == path)

        #expect(try await web.post(path + "/approve", as: .carrier).location == path)
        #expect(try await !web.ask(.get, "/home", as: .carrier).text.contains(path))
        #expect(try await web.ask(.get, Self.page, as: .carrier).text.contains("was reversed"))
        #expect(try await web.ask(.get, Self.page + "/history", as: .carrier).text.contains("Port reversed"))
        let again = try await web.ask(.get, Self.page + "/reverse", as: .carrier)
        #expect(again.status == 200 && !again.text.contains("Request reversal"))
        let decided = try await web.ask(.get, path, as: .carrier).text
        #expect(decided.contains(try Regex("Decided by<.dt><dd>carrier@test.example, for Verizon[^<]*<br>.*\(zone)<")))
    }

    @Test("The carrier that asks for a reversal sees its request, and then who asked, why, and who approved")
    func trail() async throws {
        let web = try await WebFixture()
        let registry = web.core.registry
        func page(_ path: String) async throws -> String { try await web.ask(.get, path, as: .carrier).text }
        let handOver = RegistryFixture.request("hand-over", web.core.verizonCaller)
        _ = try await registry.ports.handOver(WebFixture.number, to: RegistryFixture.telnyx, handOver)
        let asked = try await web.post(Self.page + "/reverse", as: .carrier, ["cause": "wrong-number"])
        let path = try #require(asked.location)
        for address in [Self.page, Self.page + "/port", "/ports"] {
            let text = try await page(address)
            #expect(text.contains(path) && !text.contains("/reverse\""), "\(address)")
        }
        #expect(try await !page("/ports?view=attention").contains(path))
        #expect(try await page(path).contains(Regex("Respond by<.dt><dd>[^<]* \(zone)<")))

        let id = try #require(Identifier(uuid: String(path.suffix(36))))
        let approval = RegistryFixture.request("approve", web.core.telnyxCaller)
        _ = try await registry.portReversals.answer(id, .approve, approval)
        let port = try await page(Self.page + "/port")
        #expect(port.contains("Reversal requested</strong> by carrier@test.example, for Verizon"))
        // The other carrier's staff and keys are not named.
        #expect(port.contains("The wrong number was ported.") && port.contains("Reversal approved</strong> by Telnyx"))
        #expect(port.contains("<strong>Reversed</strong></div>"))
        #expect(try await !page("/ports").contains(path))
    }
}
