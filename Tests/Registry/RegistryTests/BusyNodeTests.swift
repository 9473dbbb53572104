import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Replication
import Testing
import Wire

@Suite("Background work on a busy node")
struct BusyNodeTests {
    private let world: CustomerWorld
    private let numbers: [TelephoneNumber]
    private var fixture: RegistryFixture { world.fixture }
    private var firstKey: RegisterKey { RegisterKeys.key(numbers[0]) }

    init() async throws {
        var limits = RegistryFixture.limits
        limits.mergerHeartbeat = .zero
        world = try await CustomerWorld(RegistryFixture(limits: limits))
        numbers = try await world.allocate(2, to: world.acme)
    }

    private func refuseBatch() { fixture.registers.prepare(.refused(.overloaded), .refused(.overloaded)) }

    @Test("No node binds an order's numbers again while the first attempt is only slow")
    func slowBinding() async throws {
        let peer = await fixture.peer(NodeID(2))
        fixture.registers.beforeNextWrite(prefix: firstKey.text) {
            fixture.clock.advance(seconds: 60)
            // This makes the nodes hear each other.
            fixture.registers.setBehind(true)
            let before = fixture.registers.proposalCount
            for node in [fixture.registry, peer.registry] { await node.portOrders.workOnce() }
            #expect(fixture.registers.proposalCount == before)
            fixture.registers.setBehind(false)
        }
        #expect(try await world.portOrder(world.order(numbers)).state == .requested)
    }

    @Test("A merger that is stopped while its batch is refused moves nothing")
    func stoppedMerger() async throws {
        let mergers = fixture.registry.mergers
        let scope = MergerScope(source: RegistryFixture.verizon, target: RegistryFixture.telnyx)
        fixture.registers.pause(firstKey)
        let id = try world.value(await mergers.start(scope, world.request(fixture.administrator))).record.id
        await fixture.registers.arrival(firstKey)
        _ = try world.value(await mergers.stop(id, world.request(fixture.administrator)))
        refuseBatch()
        fixture.registers.resume(firstKey)
        await mergers.workOnce()
        #expect(try await world.record(numbers[0])?.ocn == scope.source)
    }

    @Test("Retention starts over after a refusal, so that it checks for legal holds again")
    func retention() async throws {
        for number in numbers {
            _ = try world.value(await fixture.registry.numbers.release(number, world.request(fixture.verizonCaller)))
        }
        fixture.clock.advance(days: 400)
        await fixture.registry.numbers.expireDue()
        refuseBatch()
        #expect(await !fixture.registry.erasures.applyRetention(days: 30))
        #expect(await fixture.registry.erasures.applyRetention(days: 30))
    }
}
