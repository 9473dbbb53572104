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

    private func readers() throws -> [String] {
        try cluster.companies.filter { try !registry.hooks.list(visibleTo: $0.caller).isEmpty }.map(\.name)
    }

    @Test("A company's webhook for all carriers stops when it leaves")
    func departure() async throws {
        let id = try await add(for: nil, cluster.gamma.request)
        var cluster = cluster
        #expect(registry.hooks.active(id) != nil)
        try await cluster.removeGamma()
        #expect(registry.hooks.active.isEmpty)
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
        #expect(try readers() == ["beta"])
        #expect(registry.hooks.active(id)?.madeBy == MailAddress.erased.text)
    }
}
