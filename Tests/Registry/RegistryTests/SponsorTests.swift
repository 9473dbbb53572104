import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("Credentials that another company may have")
struct SponsorTests {
    private let cluster: SharedCluster
    private let mail: MailAddress = SharedCluster.mail("pat@telnyx.example")
    private let draft: APIKeyDraft = APIKeyDraft(name: "billing", role: .ocnManager, ocn: RegistryFixture.telnyx)
    private var registry: Registry { cluster.beta.registry }
    private var sponsors: Sponsors { get throws { try #require(Sponsors(registry.records)) } }
    private var accounts: [String] { get throws { try sponsors.unconfirmed(of: "beta").accounts } }

    init() async throws {
        cluster = try await SharedCluster(RegistryFixture())
        try await cluster.revokeFoundersKey()
    }

    private func request(_ caller: Caller) -> RegistryRequest {
        RegistryRequest(id: registry.records.identifiers.requestID(), caller: caller)
    }

    private func key(by caller: Caller) async throws -> APIKeyRecord {
        try await registry.apiKeys.make(draft, request(caller)).key.record
    }

    private func addAccount(by caller: Caller, at ocn: OCN = RegistryFixture.telnyx) async throws {
        var draft = AccountDraft()
        (draft.name, draft.role, draft.ocn) = ("Pat", .ocnManager, ocn)
        _ = try await registry.accounts.make(mail, draft, request(caller))
    }

    private func account(_ mail: MailAddress) throws -> AccountRecord {
        try registry.accounts.show(mail, visibleTo: cluster.beta.caller).record
    }

    @Test("A key stays unconfirmed without its makers, until it is revoked")
    func cutLineage() async throws {
        _ = try await key(by: key(by: cluster.beta.caller).caller)
        let first = try await key(by: cluster.gamma.caller)
        let second = try await key(by: first.caller)
        _ = try await registry.apiKeys.revoke(first.id, request(second.caller))
        _ = try await registry.apiKeys.revoke(first.makers[0], keepingKeys: true, cluster.gamma.request)
        let renamed = try await registry.apiKeys.change(
            second.id,
            name: "ours",
            scopes: nil,
            expiresAt: nil,
            cluster.beta.request
        )
        #expect(renamed.record.makers.isEmpty && renamed.record.sponsor == "gamma")
        #expect(try sponsors.unconfirmed(of: "beta").keys == [second.id])
        _ = try await registry.apiKeys.revoke(second.id, cluster.beta.request)
        #expect(try sponsors.unconfirmed(of: "beta").keys.isEmpty)
    }

    @Test("The owner's invitation takes an account back, but not its keys", arguments: [true, false])
    func invitation(isAdministrator: Bool) async throws {
        try await addAccount(by: cluster.beta.caller)
        #expect(try accounts.isEmpty)
        let mail = isAdministrator ? cluster.beta.mail : mail
        let code = try #require(
            try await cluster.gamma.registry.accounts.invite(mail, cluster.gamma.request).code
        )
        try await registry.accounts.setPassword(
            of: .account(mail),
            code: code.text,
            to: "seven purple herons",
            from: RequestOrigin()
        )
        let taken = try account(mail)
        let planted = try await key(by: taken.caller)
        #expect(try accounts == [mail.text])
        _ = try await registry.accounts.invite(mail, cluster.beta.request)
        let confirmed = try account(mail)
        #expect(confirmed.password == nil && confirmed.sessionGeneration > taken.sessionGeneration)
        #expect(try accounts.isEmpty)
        #expect(try sponsors.unconfirmed(of: "beta").keys == [planted.id])
    }

    @Test("Inviting a confirmed account leaves its password")
    func ordinaryInvitation() async throws {
        _ = try await registry.accounts.invite(cluster.beta.mail, cluster.beta.request)
        #expect(try account(cluster.beta.mail).password != nil)
    }

    @Test("An account that another company moves in is unconfirmed until it is disabled")
    func move() async throws {
        try await addAccount(by: cluster.beta.caller, at: RegistryFixture.verizon)
        var draft = AccountDraft()
        draft.ocn = RegistryFixture.telnyx
        _ = try await registry.accounts.change(mail, draft, cluster.alpha.request)
        #expect(try accounts == [mail.text])
        draft.isDisabled = true
        _ = try await registry.accounts.change(mail, draft, cluster.beta.request)
        #expect(try accounts.isEmpty)
    }

    @Test(
        "A reset code counts if another company's node sent it before the carrier was claimed",
        arguments: [true, false]
    )
    func reset(isAtRival: Bool) async throws {
        try await addAccount(by: cluster.beta.caller)
        _ = try await registry.companies.update(MemberCompany(name: "beta", carriers: []), cluster.beta.request)
        let node = isAtRival ? cluster.gamma.registry : registry
        try await node.accounts.requestReset(of: .account(mail), from: RequestOrigin())
        let claim = MemberCompany(name: "beta", carriers: [RegistryFixture.telnyx])
        _ = try await registry.companies.update(claim, cluster.beta.request)
        #expect(try accounts.isEmpty != isAtRival)
    }

    @Test("Without a sponsor, only what is older than the second company is presumed to be the founder's")
    func earlierRelease() async throws {
        #expect(cluster.fixture.verizonCaller.credential.sponsor == nil)
        #expect(try sponsors.unconfirmed(of: "alpha").keys.isEmpty)
        try await addAccount(by: cluster.alpha.caller, at: RegistryFixture.verizon)
        var old = try account(mail)
        old.sponsor = nil
        #expect(try !sponsors.isUnconfirmed(old))
        old.passwordResetAt = registry.records.now.adding(days: 1)
        #expect(try sponsors.isUnconfirmed(old))
    }
}
