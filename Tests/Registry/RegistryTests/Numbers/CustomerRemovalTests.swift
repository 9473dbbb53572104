import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Testing

@Suite("Removing a customer")
struct CustomerRemovalTests {
    @Test("A number that the node has only voted for keeps its customer")
    func unannouncedNumber() async throws {
        let world = try await CustomerWorld()
        let peer = await world.fixture.peer(NodeID(2))
        peer.registers.missAnnouncements()
        _ = try await world.allocate(1, to: world.acme)
        let request = world.request(world.fixture.verizonCaller)
        #expect(
            await failure { try await peer.registry.customers.remove(world.acme, request) } == .rejected(.hasNumbers)
        )
    }

    @Test("A node that can't catch up doesn't confirm a removal")
    func lagging() async throws {
        let world = try await CustomerWorld()
        let peer = await world.fixture.peer(NodeID(2))
        peer.registers.fallBehind()
        _ = try await world.allocate(1, to: world.acme)
        let request = world.request(world.fixture.verizonCaller)
        #expect(await failure { try await peer.registry.customers.remove(world.acme, request) } == .unknown)
    }
}
