import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Testing

@Suite("Call routing")
struct RouteTests {
    private let number = RegistryFixture.number("+12122200100")
    private let verizonSwitch = RegistryFixture.number("+12125550000")
    private let telnyxSwitch = RegistryFixture.number("+19175550000")

    /// Two carriers, each with an LRN, and a number in the first carrier's block.
    private func fixture() async throws -> RegistryFixture {
        let fixture = try await RegistryFixture()
        let registry = fixture.registry
        for (caller, number) in [(fixture.verizonCaller, verizonSwitch), (fixture.telnyxCaller, telnyxSwitch)] {
            var draft = OCNDraft()
            draft.routingNumber = .some(number)
            let request = RegistryFixture.request("r-\(number)", caller)
            _ = try await registry.ocns.put(#require(caller.ocn), draft, mustExist: true, request)
        }
        let request = RegistryFixture.request("take", fixture.verizonCaller)
        _ = try await registry.numbers.allocate(number, to: nil, changes: .none, request)
        let block = RegistryFixture.block("1212220-0")
        let grant = RegistryFixture.request("grant", fixture.administrator)
        _ = try await registry.blocks.change(block, .grant(RegistryFixture.verizon), grant)
        return fixture
    }

    @Test("A handed-over number stops using its block's LRN at once, even on a node that knows no other LRN yet")
    func handOver() async throws {
        let fixture = try await fixture()
        let registry = fixture.registry
        let block = RegistryFixture.block("1212220-0")
        let blockSwitch = RegistryFixture.number("+12122200999")
        let refused = RegistryFixture.request("foreign", fixture.telnyxCaller)
        #expect(
            await refusal { try await registry.blocks.setRouting(of: block, to: nil, refused) } == .denied(.otherOCN)
        )
        let set = RegistryFixture.request("set", fixture.verizonCaller)
        _ = try await registry.blocks.setRouting(of: block, to: blockSwitch, set)
        let before = registry.routes.route(of: number)
        #expect(before.ocn == RegistryFixture.verizon && !before.isPorted && before.routingNumber == blockSwitch)

        let request = RegistryFixture.request("h", fixture.verizonCaller)
        _ = try await registry.ports.handOver(number, to: RegistryFixture.telnyx, request)
        // Its tables are not loaded, so that it has heard of no carrier.
        for registry in [registry, fixture.anotherNode()] {
            let after = registry.routes.route(of: number)
            #expect(after.ocn == RegistryFixture.telnyx && after.isPorted && after.routingNumber == telnyxSwitch)
        }
        #expect(registry.routes.isReady && !fixture.anotherNode().routes.isReady)
        #expect(registry.routes.route(of: RegistryFixture.number("+12122200101")).ocn == nil)
    }

    @Test("A due port affects routing before any node has recorded it")
    func due() async throws {
        let fixture = try await fixture()
        let registry = fixture.registry
        let changes = try NumberChanges(["reachability": "sip:jane@carrier-a.example"])
        _ = try await registry.numbers.update(
            number,
            changes: changes,
            RegistryFixture.request("sip", fixture.verizonCaller)
        )
        let request = RegistryFixture.request("port", fixture.telnyxCaller)
        _ = try await registry.ports.request(of: number, to: nil, pin: nil, request)
        let before = registry.routes.entry(of: number)
        #expect(before.route.ocn == RegistryFixture.verizon && before.reachability.count == 1)
        fixture.clock.advance(days: 30)
        let after = registry.routes.entry(of: number)
        #expect(after.route.ocn == RegistryFixture.telnyx && after.route.routingNumber == telnyxSwitch)
        #expect(after.reachability.isEmpty)
    }
}
