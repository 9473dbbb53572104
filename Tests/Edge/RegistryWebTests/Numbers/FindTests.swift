import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import RegistryWeb
import Testing

@Suite("Number search and the search box")
struct FindTests {
    @Test("Filters combine, and each result has its place and its word")
    func results() async throws {
        let web = try await WebFixture()
        let page = try await web.ask(.get, "/find?areaCode=415&place=San+Rafael&endsWith=cafe").text
        #expect(page.firstMatch(of: /class="chip" href="([^"]+)"/)?.1 == "/numbers/+14154542233")
        #expect(page.contains("415-454-CAFE") && page.contains("<small>San Rafael, CA</small>"))
        #expect(!page.contains("type=\"checkbox\""), "a visitor cannot allocate several numbers")
        let none = try await web.ask(.get, "/find?areaCode=212&place=San+Rafael").text
        #expect(none.contains("San Rafael, CA has area code 415.") && none.contains("No available numbers match"))
    }

    @Test("Selected numbers are allocated together, and one that was taken in the meantime is named")
    func selection() async throws {
        let web = try await WebFixture()
        let page = try await web.ask(.get, "/find?areaCode=212", as: .carrier)
        #expect(page.text.matches(of: /type="checkbox" name="number"/).count == 30)
        let request = RegistryFixture.request("faster", web.core.telnyxCaller)
        let taken = RegistryFixture.number("+12122000002")
        _ = try await web.core.registry.numbers.allocate(taken, to: nil, changes: .none, request)
        let numbers = ["0", "1", "1", "2"].map { "&number=%2B1212200000" + $0 }.joined()
        let body = "areaCode=212&token=" + (try WebFixture.token(page))
        let done = try await web.ask(.post, "/find", as: .carrier, body: body + numbers).text
        #expect(
            done.contains("2 numbers are yours.") && done.contains(">1</span><span>rejected<")
                && done.contains("Telnyx"),
            "\(done)"
        )
        #expect(try await web.ask(.post, "/find", as: .carrier, body: body).status == 422)
    }

    private func found(_ text: String, as visitor: WebFixture.Visitor, _ web: WebFixture) async throws -> [String] {
        let reply = try await web.ask(.get, "/lookup?q=" + WebFixture.encoded(text), as: visitor)
        return reply.text.matches(of: /<li class="mb-2 wrap"><a href="([^"]+)"/).map { String($0.1) }
    }

    @Test("Anybody finds carriers, places and blocks")
    func publicKinds() async throws {
        let web = try await WebFixture()
        #expect(try await found("verizon", as: .nobody, web) == ["/ocns/9104"])
        #expect(try await found("10025", as: .nobody, web) == ["/find?zip=10025"])
        #expect(try await found("San Rafael", as: .nobody, web) == ["/find?place=San%20Rafael%2C%20CA"])
        #expect(try await found("212-220", as: .nobody, web) == ["/blocks/1212220"])
        #expect(try await web.ask(.get, "/lookup?q=212-220-1").location == "/blocks/1212220-1")
        #expect(try await web.ask(.get, "/lookup?q=nothing+like+it").text.contains("Nothing matches your search."))
    }

    @Test("Customers and ports are found only by those who may see them")
    func privateKinds() async throws {
        let web = try await WebFixture()
        let registry = web.core.registry
        let number = RegistryFixture.number("+12122207000")
        let allocation = RegistryFixture.request("other", web.core.telnyxCaller)
        _ = try await registry.numbers.allocate(number, to: nil, changes: .none, allocation)
        var draft = PortOrderDraft(numbers: [number], dueAt: web.core.clock.now.adding(days: 10))
        draft.reference = "PON-ZEBRA"
        _ = try await registry.portOrders.place(draft, RegistryFixture.request("order", web.core.verizonCaller))
        let path = try #require(try await found("pon-zebra", as: .carrier, web).first)
        let id = String(path.trimmingPrefix("/port-orders/"))
        #expect(try await found(id, as: .carrier, web) == [path])
        #expect(try await found("acme", as: .carrier, web).first?.hasPrefix("/customers/") == true)
        for visitor in [WebFixture.Visitor.nobody, .subscriber, .customer] {
            for text in ["pon-zebra", id, "acme"] { #expect(try await found(text, as: visitor, web).isEmpty) }
        }
    }
}
