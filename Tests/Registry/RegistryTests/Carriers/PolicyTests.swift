import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Testing

@Suite("The cluster's policy")
struct PolicyTests {
    private let core: RegistryFixture

    init() async throws {
        core = try await RegistryFixture()
        await core.registry.nodes.announce(NodeFile())
    }

    /// Starts another node whose file has these settings.
    private func node(_ id: UInt16, file: [String: String] = [:]) async throws -> Registry {
        let (clock, policy) = (core.clock, try ClusterPolicy(file))
        let registry = Registry(
            registers: MemoryRegisters(beside: core.registers, node: NodeID(id)),
            policy: policy,
            limits: RegistryFixture.limits,
            clock: { clock.now }
        )
        await registry.start()
        await registry.nodes.announce(NodeFile(policy: file))
        return registry
    }

    @discardableResult
    private func set(_ changes: [String: String], as caller: Caller? = nil) async throws -> PolicyReport {
        let id = core.registry.records.identifiers.requestID()
        return try await core.registry.policies.set(
            changes,
            RegistryRequest(id: id, caller: caller ?? core.administrator)
        )
    }

    @Test("A cluster without a policy stores the lowest voter's file, whichever node gets to it first")
    func initial() async throws {
        let file = ["porting.holidays": "2026-12-24", "erasure.afterDays": "400"]
        await core.registry.nodes.announce(NodeFile(policy: file))
        let other = try await node(2, file: ["porting.pinDays": "3", "erasure.afterDays": "1"])
        try await other.policies.storeInitial()
        for registry in [core.registry, other, try await node(3, file: ["porting.pinDays": "9"])] {
            try await registry.policies.storeInitial()
            let report = registry.policies.report
            #expect(report.version == 1)
            #expect(try report.policy.settings == ClusterPolicy(file).settings)
        }
    }

    @Test("A change that comes before the first version starts from the lowest voter's file too")
    func earlyChange() async throws {
        await core.registry.nodes.announce(NodeFile(policy: ["erasure.afterDays": "400"]))
        let other = try await node(2, file: ["porting.silence": "refuses"])
        _ = try await other.policies.set(["pinDays": "2"], RegistryFixture.request("first", core.administrator))
        try await core.registry.policies.storeInitial()
        let policy = core.registry.policies.report.policy
        #expect(policy.retentionDays == 400 && policy.porting.pinDays == 2 && policy.porting.silence == .approves)
    }

    @Test("A change applies at once to the pool limit, routes and aging")
    func takesEffect() async throws {
        let other = try await node(2)
        func allocate(_ line: Int) async -> Bool {
            let request = RegistryFixture.request("take-\(line)", core.verizonCaller)
            let number = RegistryFixture.number("+1212220\(line)")
            return await failure { try await other.numbers.allocate(number, to: nil, changes: .none, request) } == nil
        }
        try await set(["monthlyFromPool": "5000"])
        #expect(await allocate(1_001))
        try await set(["monthlyFromPool": "1"])
        #expect(await !allocate(1_002), "what is left of the larger lease must not be used")
        try await set(["monthlyFromPool": "none"])
        #expect(await allocate(1_002))

        let grant = RegistryFixture.request("grant", core.administrator)
        _ = try await other.blocks.change(RegistryFixture.block("1212736-1"), .grant(RegistryFixture.telnyx), grant)
        for isOn in [true, false] {
            try await set(["routeByBlock": "\(isOn)"])
            #expect((other.routes.route(of: RegistryFixture.number("+12127361000")).routedBy != nil) == isOn)
        }

        try await set(["aging.businessDays": "200"])
        let code = try #require(AreaCode("646"))
        _ = try await other.areaCodes.put(code, AreaCodeDraft(), RegistryFixture.request("area", core.administrator))
        #expect(other.records.tables.areaCode(code)?.record.agingPolicy.businessDays == 200)
    }

    @Test("The route feed tells route servers about a change, although no route record changed")
    func routeFeed() async throws {
        for isOn in [false, true] {
            try await set(["routeByBlock": "\(isOn)"])
            let page = try await core.registry.routes.page(
                after: RouteCursor(),
                timeout: .zero,
                caller: core.administrator
            )
            #expect(page?.routesByBlock == isOn)
        }
    }

    @Test("Only an unrestricted administrator or the scope can change it, and retention also needs the erasure scope")
    func rights() async throws {
        #expect(await refusal { try await set(["pinDays": "2"], as: core.verizonCaller) } != nil)
        var key = Caller(role: .systemAdministrator, actor: "key:abcd", scopes: [.changeMembership])
        #expect(await refusal { try await set([:], as: key) } == .denied(.outsideScopes(.managePolicy)))
        key.scopes = [.managePolicy]
        try await set(["pinDays": "2"], as: key)
        #expect(await refusal { try await set(["afterDays": "1"], as: key) } == .denied(.outsideScopes(.eraseData)))
    }

    @Test("Every setting reads back its own text", arguments: PolicySetting.all.map(\.name))
    func roundTrip(name: String) throws {
        let setting = try PolicySetting.named(name)
        for text in [setting.defaultValue] + setting.choices { #expect(try setting.normalized(text) == text) }
        #expect(throws: FieldError.self) { try setting.normalized("-1") }
    }
}
