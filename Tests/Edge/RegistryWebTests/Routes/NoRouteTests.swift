import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("What the console says about a port without a route", .inEachCountry)
struct NoRouteTests {
    private let web: WebFixture
    private let number = "\(home)2127360777"

    init() async throws {
        web = try await WebFixture()
        try await web.core.setDefaultLRNs(false)
        let request = RegistryFixture.request("a", web.core.telnyxCaller)
        _ = try await web.core.registry.numbers.allocate(
            RegistryFixture.number(number),
            to: nil,
            changes: .none,
            request
        )
    }

    @Test("The form refuses it, shows no PIN, and names no command")
    func refusal() async throws {
        for fields in [["csv": number + ",7Q4M-K2XD-9F3T"], ["csv": number, "due": "2026-02-20T22:00"]] {
            let page = try await web.post("/ports/new", as: .carrier, fields)
            #expect(page.location == nil && page.text.contains("A route is required"))
            #expect(!page.text.contains("e164 ocn") && !page.text.contains("7Q4M"))
        }
        let routed = ["csv": number, "routingNumber": "\(home)2129990000", "confirm": ""]
        #expect(try await web.portIn(as: .carrier, routed).status == 303)
    }

    @Test("A subscriber is offered only the carriers that have agreed")
    func offered() async throws {
        var draft = OCNDraft()
        draft.company = "Telly Newcomer"
        let request = RegistryFixture.request("new", web.core.administrator)
        _ = try await web.core.registry.ocns.put(RegistryFixture.ocn("6006"), draft, request)
        let offered = try await web.ask(.get, "/pick/carriers?q=tel", as: .subscriber).text
        #expect(offered.contains("Telnyx") && !offered.contains("Newcomer"))
        #expect(try await web.ask(.get, "/pick/carriers?q=tel", as: .carrier).text.contains("Newcomer"))
        let typed = try await web.post("/ports/new", as: .subscriber, ["csv": "\(WebFixture.number)", "ocn": "6006"])
        #expect(typed.text.contains("accept ports that subscribers start"))
    }

    @Test("An LRN of another carrier is refused with that carrier's name")
    func foreignLRN() async throws {
        try await web.core.setDefaultLRNs(true)
        let fields = ["csv": number, "routingNumber": "\(home)3129990000", "run": "dry"]
        let page = try await web.post("/ports/new", as: .carrier, fields).text
        #expect(page.contains("belongs to Telnyx LLC (073H)"))
    }

    @Test("The home page, the list and the number's page say so until it has a route")
    func afterward() async throws {
        // An earlier release has ported it without a route.
        try await web.core.setDefaultLRNs(true)
        let request = RegistryFixture.request("h", web.core.telnyxCaller)
        _ = try await web.core.registry.ports.handOver(
            RegistryFixture.number(number),
            to: RegistryFixture.verizon,
            request
        )
        try await web.core.setDefaultLRNs(false)
        try web.core.dropRoute(ofPort: RegistryFixture.number(number))
        for isShown in [true, false] {
            for (path, text) in [
                ("/home", "have no route"), ("/numbers?route=none", "0777"), ("/numbers/" + number, "Calls fail"),
            ] {
                #expect(try await web.ask(.get, path, as: .carrier).text.contains(text) == isShown, "\(path)")
            }
            try await web.core.setDefaultLRNs(true)
        }
    }

    @Test(
        "Granting a block is refused, but only if a number in it would lose its route",
        arguments: ["212736-0", "212737-0"]
    )
    func granting(digits: String) async throws {
        let block = home.block(digits)
        let reply = try await web.post(
            "/blocks",
            as: .systemAdministrator,
            ["block": block, "ocn": "9104", "confirm": ""]
        )
        #expect(block == home.block("212736-0") ? reply.text.contains("without a route") : reply.status == 303)
    }
}
