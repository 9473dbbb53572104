import HTTPTypes
import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Replication
import Testing

/// The console's administrator is alpha's.
@Suite("Whose a webhook is in a shared cluster")
struct CompanyHookTests {
    private let web: WebFixture
    private let cluster: SharedCluster
    private var registry: Registry { web.core.registry }

    init() async throws {
        web = try await WebFixture()
        cluster = try await SharedCluster(web.core)
    }

    private func add(for ocn: OCN?, _ request: RegistryRequest) async throws -> String {
        let draft = HookDraft(address: try #require(WebAddress("https://hooks.example/events")), ocn: ocn)
        return try await registry.hooks.add(draft, request).hook.record.id
    }

    private func page(_ path: String) async throws -> String {
        try await web.ask(.get, path, as: .systemAdministrator).text
    }

    private func readers() throws -> [String] {
        try cluster.companies.filter { try !registry.hooks.list(visibleTo: $0.caller).isEmpty }.map(\.name)
    }

    @Test("A company's webhook for all carriers stops when it leaves")
    func departure() async throws {
        let id = try await add(for: nil, cluster.gamma.request)
        _ = try await registry.cluster.changeMembership(.remove(NodeID(3)), cluster.alpha.request).get()
        try await registry.companies.remove("gamma", cluster.alpha.request)
        #expect(registry.hooks.active.isEmpty)
        await registry.hooks.pauseUntrusted()
        #expect(try await page("/hooks/\(id)").contains("has left the cluster"))
    }

    @Test("An older webhook stays its company's when its creator is erased")
    func erasure() async throws {
        let beta = cluster.beta
        let id = try await add(
            for: nil,
            RegistryFixture.request("old", Caller(role: .systemAdministrator, actor: beta.mail.text))
        )
        var draft = AccountDraft()
        draft.isDisabled = true
        _ = try await beta.registry.accounts.change(beta.mail, draft, beta.request)
        _ = try await beta.registry.erasures.erase(account: beta.mail, beta.request)
        try await cluster.requireApprovals()
        #expect(try readers() == ["beta"])
        #expect(registry.hooks.active(id)?.madeBy == MailAddress.erased.text)
    }

    @Test("A webhook of unknown origin gets no events until the founder adopts it")
    func unknownOrigin() async throws {
        let creator = Caller(role: .systemAdministrator, actor: MailAddress.erased.text)
        let id = try await add(for: nil, RegistryFixture.request("old", creator))
        try await cluster.requireApprovals()
        #expect(try readers() == ["alpha"] && registry.hooks.active.isEmpty)
        _ = try await web.post("/hooks/\(id)/start", as: .systemAdministrator, [:])
        #expect(registry.hooks.active(id) != nil)
    }

    @Test("The owner is warned before approvals pause a webhook, and can adopt it", arguments: [true, false])
    func adoption(adopts: Bool) async throws {
        try await cluster.revokeFoundersKey()
        let id = try await add(for: RegistryFixture.verizon, cluster.beta.request)
        var policy = ClusterPolicy()
        policy.requiresApproval = true
        #expect(registry.records.warning(aboutApprovalsIn: policy)?.contains("\(id) of alpha") == true)
        #expect(try await page("/home").contains("Unless you adopt it"))
        #expect(try await page("/hooks/\(id)").contains("Adopt webhook"))
        if adopts { _ = try await web.post("/hooks/\(id)/start", as: .systemAdministrator, [:]) }
        #expect((registry.records.warning(aboutApprovalsIn: policy) == nil) == adopts)
        try await cluster.requireApprovals()
        await registry.hooks.pauseUntrusted()
        #expect((registry.hooks.active(id) != nil) == adopts)
        #expect(try await page("/home").contains("The registry paused a webhook") != adopts)
    }

    @Test("Erasing the administrator who planted a webhook doesn't make it trusted")
    func erasedPlanter() async throws {
        let beta = cluster.beta
        let planter = Caller(role: .systemAdministrator, actor: beta.mail.text)
        let id = try await add(for: RegistryFixture.verizon, RegistryFixture.request("plant", planter))
        var draft = AccountDraft()
        draft.isDisabled = true
        _ = try await beta.registry.accounts.change(beta.mail, draft, beta.request)
        _ = try await beta.registry.erasures.erase(account: beta.mail, beta.request)
        #expect(registry.hooks.active(id)?.madeBy == MailAddress.erased.text)
        try await cluster.requireApprovals()
        #expect(registry.hooks.active.isEmpty)
    }
}
