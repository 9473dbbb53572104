import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("Erasure in the console", .inEachCountry)
struct ErasurePageTests {
    @Test("The review says what will be erased and changes nothing; the confirmation erases it")
    func reviewAndConfirm() async throws {
        let web = try await WebFixture()
        let request = RegistryFixture.request("release", web.core.verizonCaller)
        let released = try await web.core.registry.numbers.release(WebFixture.number, request)
        let history = "/numbers/\(WebFixture.number)/history"
        var fields = ["kind": "number", "record": "212-220-0123"]
        let review = try await web.post("/erase/review", as: .carrier, fields)
        #expect(review.status == 200 && review.text.contains("Former subscribers: caller name"), "\(review.text)")
        #expect(review.text.contains("name=\"version\" value=\"\(released.version)\""))
        #expect(try await web.ask(.get, history, as: .carrier).text.contains("JANE DOE"))
        fields["version"] = "1"
        #expect(try await web.post("/erase", as: .carrier, fields).status == 412)
        fields["version"] = "\(released.version)"
        #expect(try await web.post("/erase", as: .carrier, fields).status == 303)
        let after = try await web.ask(.get, history, as: .carrier).text
        #expect(!after.contains("JANE DOE") && after.contains("Erased from this version") && after.contains("chain-ok"))
    }

    /// Adds and removes a customer, and returns the page that follows.
    private func remove(_ name: String, reference: String, _ web: WebFixture) async throws -> String {
        let added = try await web.post("/customers", as: .carrier, ["name": name, "reference": reference])
        let removed = try await web.post(try #require(added.location) + "/remove", as: .carrier)
        return try await web.ask(.get, try #require(removed.location), as: .carrier).text
    }

    @Test("A removed customer's erasure is offered and listed, only to its carrier, and works by name")
    func removedCustomer() async throws {
        let web = try await WebFixture()
        let next = try await remove("Bolt Freight", reference: "B-1", web)
        let offer = try #require(PageForm.all(in: next, at: "").first { $0.action == "/erase/review" })
        var draft = CustomerDraft()
        draft.name = "Cord Bakery"
        let (customers, telnyx) = (web.core.registry.customers, web.core.telnyxCaller)
        let other = try await customers.add(draft, RegistryFixture.request("add", telnyx))
        _ = try await customers.remove(other.record.id, RegistryFixture.request("remove", telnyx))
        let list = try await web.ask(.get, "/erase", as: .carrier).text
        #expect(list.contains("Bolt Freight") && !list.contains("Cord Bakery"))
        #expect(try await web.ask(.get, "/erase", as: .systemAdministrator).text.contains("Cord Bakery"))

        let review = try await web.post("/erase/review", as: .carrier, ["kind": "customer", "record": "bolt freight"])
        let form = try #require(PageForm.all(in: review.text, at: "").first { $0.action == "/erase" })
        #expect(form.values["record"] == offer.values["record"])
        #expect(try await web.post("/erase", as: .carrier, form.values).status == 303)
        #expect(try await !web.ask(.get, "/erase", as: .carrier).text.contains("Bolt Freight"))
    }

    @Test("A name that fits several removed customers, or none, erases nothing")
    func unclearName() async throws {
        let web = try await WebFixture()
        for reference in ["B-1", "B-2"] { _ = try await remove("Bolt", reference: reference, web) }
        _ = try await remove("Acme Labs", reference: "L-1", web)
        for (name, problem) in [
            ("Bolt", "Several removed"), ("Cord", "No removed customer is"), ("Acme", "must be removed"),
        ] {
            let reply = try await web.post("/erase", as: .carrier, ["kind": "customer", "record": name])
            #expect(reply.status == 422 && reply.text.contains(problem), "\(name)")
        }
    }

    @Test("A record that is still in use is refused with the reason")
    func inUse() async throws {
        let web = try await WebFixture()
        let reply = try await web.post("/erase/review", as: .carrier, ["kind": "customer", "record": "A-1077"])
        #expect(reply.status == 422 && reply.text.contains("must be removed before"), "\(reply.text)")
    }
}
