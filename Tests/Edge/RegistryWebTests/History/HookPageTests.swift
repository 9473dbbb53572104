import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import RegistryWeb
import Testing

@Suite("Webhooks on the pages", .inEachCountry)
struct HookPageTests {
    @Test("A carrier makes a webhook, sees its secret once, pauses it, switches it on, and removes it")
    func life() async throws {
        let web = try await WebFixture()
        let made = try await web.post(
            "/hooks",
            as: .carrier,
            ["url": "https://carrier.example/events", "kind": "port"]
        )
        #expect(made.status == 200)
        let secret = try #require(made.text.firstMatch(of: /whsec_[A-Za-z0-9+\/]{43}=/)).0
        let path = String(try #require(made.text.firstMatch(of: /href="(\/hooks\/[a-z0-9]+)"/)).1)
        for page in ["/hooks", path] {
            let text = try await web.ask(.get, page, as: .carrier).text
            #expect(text.contains("https://carrier.example/events") && text.contains("ports"), "\(page)")
            #expect(!text.contains(secret), "\(page)")
        }
        #expect(try await web.ask(.get, path, as: .ocnManager).status == 200)
        for (end, state) in [("/pause", "paused"), ("/start", "active")] {
            #expect(try await web.post(path + end, as: .carrier).status == 303)
            #expect(try await web.ask(.get, path, as: .carrier).text.contains(">\(state)</span>"))
        }
        #expect(try await web.post(path + "/secret", as: .carrier).text.contains("whsec_"))
        #expect(try await web.post(path + "/remove", as: .carrier).status == 303)
        #expect(try await web.ask(.get, path, as: .carrier).status == 404)
    }

    /// A queue in which one webhook's only event awaits a retry.
    private struct FailingDeliveries: HookDeliveries {
        let hook: String

        func problem(of address: WebAddress) -> String? { nil }

        func deliveries(of hook: String) -> [HookDelivery] {
            let body = #"{"data":{"number":"\#(home)2127360001","port":{"orderReference":"<b>PO-77"}}}"#
            return [
                HookDelivery(
                    id: "d1",
                    event: "e1",
                    type: "number.port",
                    node: 1,
                    state: "waiting",
                    attempts: 1,
                    queuedAt: .epoch,
                    time: .epoch,
                    answer: "500",
                    body: body
                )
            ]
        }

        func failingHooks() -> Set<String> { [hook] }

        func test(_ hook: HookRecord, request: RequestID) -> HookDelivery? { nil }

        func resend(_ delivery: String, of hook: HookRecord, request: RequestID) -> HookDelivery? { nil }
    }

    @Test("A webhook whose endpoint refuses events is shown as failing, with each event's number and body")
    func failing() async throws {
        let web = try await WebFixture()
        _ = try await web.post("/hooks", as: .carrier, ["url": "https://carrier.example/events", "kind": "port"])
        let id = try #require(web.core.registry.hooks.active.first).id
        web.core.registry.hooks.show(FailingDeliveries(hook: id))
        #expect(try await web.ask(.get, "/hooks", as: .carrier).text.contains(">failing</span>"))
        let page = try await web.ask(.get, "/hooks/" + id, as: .carrier).text
        #expect(page.contains(">failing</span>") && page.contains("Pause webhook"))
        #expect(page.contains(#"href="/numbers/\#(home)2127360001""#) && page.contains("&lt;b&gt;PO-77"))
        #expect(try await web.post("/hooks/\(id)/pause", as: .carrier).status == 303)
        #expect(try await web.ask(.get, "/hooks", as: .carrier).text.contains(">paused</span>"))
    }

    @Test("What is no address is refused with the form, and without kinds nothing is made")
    func mistakes() async throws {
        let web = try await WebFixture()
        for fields in [["url": "carrier.example", "kind": "port"], ["kind": "port"], ["url": "https://a.example/"]] {
            let reply = try await web.post("/hooks", as: .carrier, fields)
            #expect(reply.status == 422 && reply.text.contains("id=\"hook-form\""), "\(fields)")
        }
        #expect(try await web.ask(.get, "/hooks", as: .carrier).text.contains("No webhooks yet."))
    }
}
