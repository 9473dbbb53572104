import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("Erasure in the console")
struct ErasurePageTests {
    @Test("The review says what will be erased and changes nothing; the confirmation erases it")
    func reviewAndConfirm() async throws {
        let web = try await WebFixture()
        let request = RegistryFixture.request("release", web.core.verizonCaller)
        let released = try WebFixture.value(await web.core.registry.numbers.release(WebFixture.number, request))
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

    @Test("A record that is still in use is refused with the reason")
    func inUse() async throws {
        let web = try await WebFixture()
        let reply = try await web.post("/erase/review", as: .carrier, ["kind": "customer", "record": "A-1077"])
        #expect(reply.status == 422 && reply.text.contains("must be removed before"), "\(reply.text)")
    }
}
