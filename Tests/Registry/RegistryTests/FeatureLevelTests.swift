import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Synchronization
import Testing
import Wire

@Suite("Features that an older member can't read")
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

    private func makeKey(_ id: String, scopes: [Numbering.Operation]?) async throws -> NewAPIKey {
        let draft = APIKeyDraft(name: id, role: .carrier, ocn: RegistryFixture.verizon, scopes: scopes)
        return try await registry.apiKeys.make(draft, request(id))
    }

    private func addCustomer(_ id: String) async -> Refusal? {
        var draft = CustomerDraft()
        draft.name = id
        return await refusal {
            try await registry.customers.add(draft, RegistryFixture.request(id, core.verizonCaller))
        }
    }

    @Test(
        "A generated PIN's hash is cheap only if no member's timing would reveal it",
        arguments: [(FeatureLevel.fifth, 15), (FeatureLevel.sixth, 10)]
    )
    func pinCost(level: FeatureLevel, logRounds: Int) async throws {
        peers.connect(level)
        _ = try await registry.numbers.allocate(number, to: RegistryFixture.verizon, changes: .none, request("new"))
        _ = try await registry.ports.setPIN(of: number, chosen: nil, request("pin"))
        let content = try #require(core.registers.local(RegisterKeys.key(number))).version.content
        #expect(String(decoding: content, as: UTF8.self).contains("$scrypt$ln=\(logRounds),"))
    }

    @Test("Custom fields wait for every member, and then rule out a downgrade")
    func customFields() async {
        let add = ChangeCatalog.Change.add(CustomField(name: "site", kind: .text, handling: FieldHandling(.audited)))
        peers.connect(.fourth)
        #expect(await refusal { try await registry.records.customFields.change(add, request("early")) } == refused)
        peers.connect(.current)
        #expect(await refusal { try await registry.records.customFields.change(add, request("late")) } == nil)
        #expect(await registry.nodes.featuresInUse().names == ["custom fields"])
    }

    @Test("The change feed's cursors keep the released format while a member can read no other")
    func cursors() async throws {
        for id in ["one", "two"] { _ = try await makeKey(id, scopes: nil) }
        for (level, isExtended) in [(FeatureLevel.second, false), (.current, true)] {
            peers.connect(level)
            let page = try await registry.changes.list(from: .beginning, limit: 1, caller: core.administrator)
            #expect(page.hasMore && page.next.description.contains("~") == isExtended)
        }
    }

    @Test("A numbering plan is refused until the member can read it, and then counts as a feature in use")
    func plans() async {
        let plan: PlanValue = [
            "country": "GB", "code": "44", "timeZone": "Europe/London", "numbers": ["prefix": "2", "digits": "10"],
        ]
        peers.connect(.third)
        #expect(await refusal { try await registry.countries.put(plan, request("early")) } == refused)
        #expect(registry.countries.all.count == 1)
        #expect(await registry.nodes.featuresInUse().names.isEmpty)
        peers.connect(.fourth)
        #expect(await refusal { try await registry.countries.put(plan, request("late")) } == nil)
        let features = await registry.nodes.featuresInUse()
        #expect(features.level == .fourth && features.names == ["numbering plans"])
    }

    @Test("A legal hold is refused until the member can read it")
    func holds() async throws {
        _ = try await registry.numbers.allocate(number, to: RegistryFixture.verizon, changes: .none, request("a"))
        peers.connect(.fourth)
        #expect(await refusal { try await registry.numbers.lock(number, .legalHold, request("early")) } == refused)
        peers.connect(.fifth)
        #expect(await refusal { try await registry.numbers.lock(number, .legalHold, request("late")) } == nil)
        #expect(await registry.nodes.featuresInUse().level == .fifth)
    }

    @Test("Remarks wait for the older member, and a port from its time never has Port now")
    func portSteps() async throws {
        _ = try await registry.numbers.allocate(number, to: RegistryFixture.verizon, changes: .none, request("a"))
        peers.connect(.fifth)
        _ = try await registry.ports.request(of: number, to: RegistryFixture.telnyx, pin: nil, request("port"))
        #expect(
            await refusal { try await registry.ports.amend(portOf: number, .remark("Ready?"), request("early")) }
                == refused
        )
        peers.connect(.sixth)
        let later = AmendPort.Step.move(to: core.clock.now.adding(days: 12))
        let port = try await registry.ports.amend(portOf: number, later, request("late")).record.port
        #expect(port?.isOpen == true && port?.portNowFrom == nil)
    }

    @Test("Each feature is refused until the member reaches its level, and ordinary work goes on")
    func levels() async throws {
        peers.connect(.first)
        _ = try await registry.numbers.allocate(number, to: RegistryFixture.verizon, changes: .none, request("a"))
        #expect(await addCustomer("one") == refused)
        #expect(await refusal { try await makeKey("hooks", scopes: [.manageHooks]) } == refused)
        let auditor = APIKeyDraft(name: "Auditor", role: .auditor, ocn: nil)
        #expect(await refusal { try await registry.apiKeys.make(auditor, request("auditor")) } == refused)
        peers.connect(.second)
        #expect(await addCustomer("one") == nil)
        #expect(await refusal { try await makeKey("routes", scopes: [.readRoutes]) } == refused)
        #expect(await refusal { try await registry.erasures.erase(number, request("erase")) } == refused)
        #expect(await refusal { try await registry.policies.set([:], request("policy")) } == refused)
        let scope = MergerScope(source: RegistryFixture.verizon, target: RegistryFixture.telnyx)
        #expect(await refusal { try await registry.mergers.start(scope, request("merger")) } == refused)
        #expect(
            await refusal { try await registry.portReversals.request(.number(number), cause: .other, request("back")) }
                == refused
        )
        peers.connect(.third)
        #expect(await refusal { try await makeKey("routes", scopes: [.readRoutes]) } == nil)
        #expect(await refusal { try await registry.erasures.erase(number, request("erase")) } == nil)
        #expect(await refusal { try await registry.mergers.start(scope, request("merger")) } != refused)
        #expect(Numbering.Operation.allCases.filter { $0.featureLevel > .third } == [.resolveFork])
    }

    @Test("Remarks on a single port wait for the fourth level, because an older member wouldn't erase them")
    func remarks() async throws {
        peers.connect(.third)
        _ = try await registry.numbers.allocate(number, to: RegistryFixture.verizon, changes: .none, request("a"))
        let ask = RegistryFixture.request("ask", core.telnyxCaller)
        #expect(await refusal { try await registry.ports.request(of: number, to: nil, pin: nil, ask) } == nil)
        let reject = RegistryFixture.request("reject", core.verizonCaller)
        let early = await refusal {
            try await registry.ports.move(of: number, .reject(.notAuthorised), remarks: "Call us", reject)
        }
        #expect(early == refused)
        peers.connect(.fourth)
        let late = await refusal {
            try await registry.ports.move(of: number, .reject(.notAuthorised), remarks: "Call us", reject)
        }
        #expect(late == nil)
    }

    @Test("Routing waits for the fourth level, and keeps older members out while its port is pending")
    func routing() async throws {
        peers.connect(.third)
        _ = try await registry.numbers.allocate(number, to: RegistryFixture.verizon, changes: .none, request("a"))
        let routing = try PortRouting.Changes(routingNumber: "+12127390000")
        let ask = RegistryFixture.request("ask", core.telnyxCaller)
        var draft = PortOrderDraft(numbers: [number], dueAt: core.clock.now.adding(days: 14))
        draft.routing.common = routing
        #expect(await refusal { try await registry.portOrders.check(draft, ask) } == refused)
        #expect(
            await refusal { try await registry.ports.request(of: number, to: nil, pin: nil, routing: routing, ask) }
                == refused
        )
        peers.connect(.fourth)
        #expect(
            await refusal { try await registry.ports.request(of: number, to: nil, pin: nil, routing: routing, ask) }
                == nil
        )
        #expect(await registry.nodes.featuresInUse().names == ["ports with routing"])
        _ = try await registry.ports.move(of: number, .cancel, request("cancel"))
        #expect(await registry.nodes.featuresInUse().level == .second)
        peers.connect(.third)
        #expect(registry.records.upgradeNeeded(for: .fourth) == refused)
        #expect(await refusal { try await registry.ports.move(of: number, .restore, request("restore")) } == refused)
    }

    @Test("A key with default scopes gets those that every member can read, and none counts as withheld")
    func defaultScopes() async throws {
        peers.connect(.first)
        let made = try await makeKey("plain", scopes: nil)
        #expect(made.key.record.scopes.contains(.allocateNumber) && !made.key.record.scopes.contains(.manageHooks))
        #expect(made.key.record.withheldScopes.isEmpty)
    }

    @Test("A member that is down counts as it last ran, and one that never announced itself counts as old")
    func down() async {
        #expect(registry.records.upgradeNeeded(for: .third) == refused)
        for level in [FeatureLevel.current, .first] {
            peers.connect(level)
            #expect(await registry.nodes.announce(NodeFile()))
            peers.connect(nil)
            #expect(registry.nodes.program(of: NodeID(1))?.level == level)
            #expect(registry.records.upgradeNeeded(for: .third) == (level == .first ? refused : nil))
            #expect(await addCustomer("at-\(level.rawValue)") == (level == .first ? refused : nil))
        }
        #expect(core.registry.nodes.record(of: NodeID(2))?.program == peers.own)
    }

    @Test("After a downgrade, a key that the member can't read can still be revoked")
    func downgrade() async throws {
        peers.connect(.current)
        let made = try await makeKey("routes", scopes: [.readRoutes])
        peers.connect(.second)
        #expect(registry.records.upgradeNeeded(for: .third) == refused)
        #expect(await refusal { try await makeKey("more", scopes: [.readRoutes]) } == refused)
        #expect(await refusal { try await registry.apiKeys.revoke(made.key.record.id, request("revoke")) } == nil)
    }
}
