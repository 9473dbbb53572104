import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Testing

@Suite("What a node's records say about other releases")
struct DowngradeTests {
    @Test("Each feature in use is found in the records")
    func features() async throws {
        let core = try await RegistryFixture()
        let registry = core.registry
        let caller = core.administrator
        func request(_ id: String) -> RegistryRequest { RegistryFixture.request(id, caller) }
        #expect(await registry.nodes.featuresInUse().level == .second)

        let number = RegistryFixture.number("+12122200123")
        let changes = try NumberChanges(["cnam": "JANE DOE"])
        _ = try await registry.numbers.allocate(number, to: RegistryFixture.verizon, changes: changes, request("take"))
        _ = try await registry.numbers.release(number, request("release"))
        _ = try await registry.erasures.erase(number, request("erase"))
        _ = try await registry.policies.set(["porting.pinDays": "3"], request("policy"))
        let scope = MergerScope(source: RegistryFixture.verizon, target: RegistryFixture.telnyx)
        _ = try await registry.mergers.start(scope, request("merger"))
        let features = await registry.nodes.featuresInUse()
        #expect(features.level == .third)
        #expect(features.names == ["the policy", "carrier mergers", "erasure"])
    }

    @Test("An API key with a newer scope counts until it is revoked")
    func keys() async throws {
        let core = try await RegistryFixture()
        let registry = core.registry
        let draft = APIKeyDraft(name: "Routes", role: .carrier, ocn: RegistryFixture.verizon, scopes: [.readRoutes])
        let made = try await registry.apiKeys.make(draft, RegistryFixture.request("make", core.administrator))
        let before = await registry.nodes.featuresInUse()
        #expect(before.level == .third && before.names == ["API keys with newer scopes"])
        _ = try await registry.apiKeys.revoke(made.key.record.id, RegistryFixture.request("revoke", core.administrator))
        let after = await registry.nodes.featuresInUse()
        #expect(after.level == .second && after.names.isEmpty)
    }

    @Test("A replaced node's settings include its policy keys until the policy is set")
    func policyKeys() async throws {
        let core = try await RegistryFixture()
        let old = NodeFile(policy: ["porting.silence": "refuses"], settings: ["backup.keep": "7"])
        #expect(await core.registry.nodes.announce(old))
        let lines = try #require(core.registry.nodes.settings(of: NodeID(1)))
        #expect(NodeFile().lacking(lines) == ["backup.keep: 7", "porting.silence: refuses"])
        let other = NodeFile(policy: ["porting.silence": "approves"], settings: ["backup.keep": "3"])
        #expect(other.lacking(lines) == ["porting.silence: refuses"])
        #expect(old.lacking(lines).isEmpty)
        _ = try await core.registry.policies.set([:], RegistryFixture.request("policy", core.administrator))
        #expect(core.registry.nodes.settings(of: NodeID(1)) == ["backup.keep: 7"])
    }
}
