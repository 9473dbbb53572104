import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("What the carriers keep of a port", .inEachCountry)
struct PortPastTests {
    private let web: WebFixture
    private let world: CustomerWorld

    private var registry: Registry { web.core.registry }

    init() async throws {
        web = try await WebFixture()
        world = try await CustomerWorld(web.core)
    }

    private func page(_ path: String, as visitor: WebFixture.Visitor = .carrier) async throws -> String {
        try await web.ask(.get, path, as: visitor).text
    }

    @Test("The losing carrier still knows whose numbers left, and reads only its own versions", arguments: [1, 2])
    func formerCustomer(count: Int) async throws {
        let (numbers, telnyx) = (try await world.allocate(count, to: world.acme), web.core.telnyxCaller)
        _ = try await registry.portOrders.portIns.place(
            registry.portOrders.portIns.check(
                PortIn(PortOrderDraft(numbers: numbers, dueAt: nil)),
                RegistryFixture.request("in", telnyx)
            ),
            RegistryFixture.request("in", telnyx)
        )
        let entry = try #require(try await registry.portQueue.list(.init(limit: 1), caller: telnyx).entries.first)
        var (address, path) = (PortAddress.number(numbers[0]), "/numbers/\(numbers[0])/port")
        if case .order(let id) = entry.subject { (address, path) = (.order(id), "/port-orders/" + id.uuid) }
        #expect(try await page("/customers/\(world.acme)").contains(path))
        _ = try await registry.portOrders.steps.take(
            .approve(dueAt: .epoch),
            at: address,
            world.request(web.core.verizonCaller)
        )
        web.core.clock.advance(seconds: 120)
        for _ in 0..<3 { await registry.portOrders.workOnce() }
        _ = try await registry.numbers.update(
            numbers[0],
            changes: NumberChanges(["cnam": "THEIRS"]),
            world.request(telnyx)
        )

        #expect(try await page(path).contains("/customers/\(world.acme)"))
        #expect(try await page("/ports?q=acme").contains(path))
        #expect(try await page("/customers/\(world.acme)").contains(path))
        #expect(try await !page("/customers/\(world.bolt)").contains(path))
        let own = try await registry.numbers.history(of: numbers[0], caller: web.core.verizonCaller).entries
        #expect(
            own.first?.version == 1
                && own.allSatisfy {
                    !$0.changes.contains { $0.new == "THEIRS" || $0.new == "073H" && $0.field == "ocn" }
                }
        )
        let stranger = Caller(role: .carrier, ocn: RegistryFixture.defunct, actor: "key:x")
        #expect(await !registry.numbers.hasHistory(numbers[0], for: stranger))
    }

    @Test("The ports of one list link to each other, but not for the losing carrier")
    func siblings() async throws {
        let (numbers, request) = (try await world.allocate(3, to: world.acme), world.request(web.core.telnyxCaller))
        var list = PortIn(PortOrderDraft(numbers: numbers, dueAt: nil))
        list.rows[numbers[2]] = try PortRow(details: PortDetails(accountNumber: "2"), due: nil)
        _ = try await registry.portOrders.portIns.place(registry.portOrders.portIns.check(list, request), request)
        let path = "/numbers/\(numbers[2])/port"
        let text = try await page(path, as: .systemAdministrator)
        #expect(text.contains("/port-orders/") && text.contains("not all due at the same time"))
        #expect(try await !page(path).contains("same list"))
    }
}
