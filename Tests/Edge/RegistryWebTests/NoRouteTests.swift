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
        let request = RegistryFixture.request("a", web.core.telnyxCaller)
        _ = try await web.core.registry.numbers.allocate(
            RegistryFixture.number(number),
            to: nil,
            changes: .none,
            request
        )
    }

    @Test("The form asks first, and the question has no PIN in it")
    func question() async throws {
        let asked = try await web.post(
            "/ports/new",
            as: .carrier,
            ["csv": number + ",7Q4M-K2XD-9F3T"]
        )
        #expect(asked.text.contains("have no route after the port") && !asked.text.contains("7Q4M"))
        let order = try await web.post(
            "/ports/new",
            as: .carrier,
            ["csv": number, "due": "2026-02-20T22:00"]
        )
        #expect(order.location == nil && order.text.contains("have no route after the port"))
        let own = try await web.post(
            "/ports/new",
            as: .subscriber,
            ["csv": "\(WebFixture.number)", "ocn": "073H"]
        )
        #expect(own.text.contains("The new carrier is Telnyx LLC") && own.text.contains("take calls to"))
        #expect(!own.text.contains("have no route"))
        let routed = ["csv": number, "routingNumber": "\(home)2129990000", "confirm": ""]
        #expect(try await web.portIn(as: .carrier, routed).status == 303)
    }

    @Test("The news that calls fail is a warning, and no part of the notice of success")
    func banner() async throws {
        let cookies = try await web.portIn(as: .carrier, ["csv": number]).cookies
        let notice = try #require(cookies.first { $0.hasPrefix("e164_notice=") })
        #expect(!notice.contains("route"))
        #expect(cookies.contains { $0.hasPrefix("e164_warning=") && $0.contains("route") })
    }

    @Test("An LRN of another carrier is refused with that carrier's name")
    func foreignLRN() async throws {
        await web.core.setDefaultLRNs()
        let fields = ["csv": number, "routingNumber": "\(home)3129990000", "run": "dry"]
        let page = try await web.post("/ports/new", as: .carrier, fields).text
        #expect(page.contains("belongs to Telnyx LLC (073H)"))
    }

    @Test("Undoing a cancellation asks first, but only if the port has no route", arguments: [false, true])
    func restoring(hasRoute: Bool) async throws {
        if hasRoute { await web.core.setDefaultLRNs() }
        _ = try await web.portIn(as: .carrier, ["csv": number])
        _ = try await web.post("/numbers/\(number)/port/cancel", as: .carrier, [:])
        let reply = try await web.post("/numbers/\(number)/port/restore", as: .carrier, ["confirm": ""])
        #expect(hasRoute ? reply.status == 303 : reply.text.contains("will have no route"))
    }

    @Test("The home page, the list and the number's page say so until it has a route")
    func afterward() async throws {
        let request = RegistryFixture.request("h", web.core.telnyxCaller)
        _ = try await web.core.registry.ports.handOver(
            RegistryFixture.number(number),
            to: RegistryFixture.verizon,
            request
        )
        for isShown in [true, false] {
            for (path, text) in [
                ("/home", "have no route"), ("/numbers?route=none", "0777"), ("/numbers/" + number, "Calls fail"),
            ] {
                #expect(try await web.ask(.get, path, as: .carrier).text.contains(text) == isShown, "\(path)")
            }
            await web.core.setDefaultLRNs()
        }
    }

    @Test(
        "Granting a block asks first, but only if a number in it would lose its route",
        arguments: ["212736-0", "212737-0"]
    )
    func granting(digits: String) async throws {
        let block = home.block(digits)
        let reply = try await web.post(
            "/blocks",
            as: .systemAdministrator,
            ["block": block, "ocn": "9104", "confirm": ""]
        )
        #expect(block == home.block("212736-0") ? reply.text.contains("will have no route") : reply.status == 303)
    }
}
