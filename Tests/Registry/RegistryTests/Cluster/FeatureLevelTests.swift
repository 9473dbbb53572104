import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Synchronization
import Testing
import Wire

@Suite("Features that the previous release can't read")
struct FeatureLevelTests {
    /// The programs of the connected peers.
    private final class Peers: NodePrograms {
        let own = NodeProgram(version: "9.0", level: .current)
        let connected = Mutex<[NodeID: NodeProgram]>([:])

        func program(of peer: NodeID) -> NodeProgram? { connected.withLock { $0[peer] } }

        func connect(_ level: FeatureLevel?) { connected.withLock { $0[NodeID(1)] = level.map { .init(level: $0) } } }
    }

    private let core: RegistryFixture
    private let peers = Peers()
    /// Node 2, whose only peer is node 1.
    private let registry: Registry
    private let number = RegistryFixture.number("+12122200123")

    init() async throws {
        core = try await RegistryFixture()
        let clock = core.clock
        registry = Registry(
            registers: MemoryRegisters(beside: core.registers, node: NodeID(2)),
            programs: peers,
            limits: RegistryFixture.limits,
            clock: { clock.now }
        )
        await registry.start()
    }

    private let refused = Refusal.upgradeNeeded(nodes: [1])

    private func request(_ id: String) -> RegistryRequest { RegistryFixture.request(id, core.administrator) }

    private func use(_ feature: String) async -> Refusal? {
        await refusal { try await registry.records.startUsing(feature) }
    }

    @Test("A generated PIN's hash is cheap")
    func pinCost() async throws {
        peers.connect(.previous)
        _ = try await registry.numbers.allocate(number, to: RegistryFixture.verizon, changes: .none, request("new"))
        _ = try await registry.ports.setPIN(of: number, chosen: nil, request("pin"))
        let content = try #require(core.registers.local(RegisterKeys.key(number))).version.content
        #expect(String(decoding: content, as: UTF8.self).contains("$scrypt$ln=10,r=8,p=1$"))
    }

    @Test("A customer's PIN has the cost by which earlier releases stored and find it")
    func sharedPINCost() async throws {
        peers.connect(.previous)
        var draft = CustomerDraft()
        draft.name = "Acme Inc."
        let carrier = { (id: String) in RegistryFixture.request(id, core.verizonCaller) }
        let customer = try await registry.customers.add(draft, carrier("customer")).record.id
        let changes = try NumberChanges(["customer": "\(customer)"])
        _ = try await registry.numbers.allocate(number, to: nil, changes: changes, carrier("new"))
        _ = try await registry.ports.setPIN(ofCustomer: customer, [number], carrier("pin"))
        let content = try #require(core.registers.local(RegisterKeys.key(number))).version.content
        #expect(String(decoding: content, as: UTF8.self).contains("$scrypt$ln=15,r=8,p=1$"))
    }

    @Test("A feature waits for every member, and then rules out a downgrade on every node")
    func gate() async throws {
        peers.connect(.previous)
        #expect(await use("rate plans") == refused)
        #expect(registry.records.featuresInUse.level == .previous)
        peers.connect(.current)
        try await registry.dryRun().records.startUsing("rate plans")
        #expect(registry.records.featuresInUse.level == .previous)
        for _ in 0..<2 { #expect(await use("rate plans") == nil) }
        let features = core.registry.records.featuresInUse
        #expect(features.level == .current && features.names == ["rate plans"])
        #expect(RegisterKeys.isBackedUp(RegisterKeys.key(featuresOf: .current)))
    }

    @Test("A member that is unknown or down counts as the previous release, until a feature is in use")
    func down() async {
        #expect(await use("rate plans") == refused)
        peers.connect(.current)
        #expect(await registry.nodes.announce(NodeFile()))
        peers.connect(nil)
        #expect(registry.nodes.program(of: NodeID(1))?.level == .current)
        #expect(await use("rate plans") == refused)
        peers.connect(.current)
        #expect(await use("rate plans") == nil)
        peers.connect(nil)
        #expect(await use("bundles") == nil)
        #expect(registry.records.featuresInUse.names == ["rate plans", "bundles"])
        #expect(core.registry.nodes.record(of: NodeID(2))?.program == peers.own)
    }

    @Test("After an upgrade of all nodes, the level that the records remember holds nothing up")
    func remembered() async {
        peers.connect(FeatureLevel(3))
        #expect(await registry.nodes.announce(NodeFile()))
        #expect(registry.nodes.outdated == [NodeID(1)])
        peers.connect(nil)
        #expect(registry.nodes.program(of: NodeID(1))?.level == FeatureLevel(3))
        #expect(registry.nodes.outdated.isEmpty)
        peers.connect(.current)
        #expect(await use("rate plans") == nil)
    }

    /// Nothing gates a write by itself. Call `Records.startUsing` before storing a new case, and then count it here.
    @Test("Every operation, role and kind of record is known to the previous release, or gated")
    func vocabulary() {
        #expect(Numbering.Operation.allCases.count == 65)
        #expect(Role.allCases.count == 6)
        #expect(RegisterKind.allCases.count == 21)
    }
}
