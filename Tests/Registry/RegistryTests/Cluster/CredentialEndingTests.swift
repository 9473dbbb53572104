import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Replication
import Testing
import Wire

@Suite("A company keeps no credential for another's carrier")
struct CredentialEndingTests {
    private let fixture: RegistryFixture
    private let mail = SharedCluster.mail("pat@third.example")
    private let third = RegistryFixture.ocn("6529")
    private var registry: Registry { fixture.registry }
    private var request: RegistryRequest {
        RegistryRequest(id: registry.records.identifiers.requestID(), caller: fixture.administrator)
    }

    init() async throws {
        fixture = try await RegistryFixture()
        var draft = OCNDraft()
        draft.company = "Third"
        _ = try await registry.ocns.put(third, draft, request)
    }

    private func addKey(for ocn: OCN) async throws -> NewAPIKey {
        try await registry.apiKeys.make(APIKeyDraft(name: "billing", role: .ocnManager, ocn: ocn), request)
    }

    private func addAccount() async throws {
        var draft = AccountDraft()
        (draft.name, draft.role, draft.ocn) = ("Pat", .ocnManager, third)
        try await registry.accounts.make(mail, draft, request)
    }

    private func addHook() async throws {
        let address = try #require(WebAddress("https://hooks.example/events"))
        _ = try await registry.hooks.add(HookDraft(address: address, ocn: third), request)
    }

    private func addProvider() async throws {
        var draft = IdentityProviderDraft()
        (draft.issuer, draft.clientID, draft.clientSecret) = ("https://login.example", "registry", "secret")
        draft.mailDomains = ["third.example"]
        _ = try await registry.identityProviders.put(third, draft, request)
    }

    /// The founder gives the third carrier one of each, and returns the key's token.
    private func equip() async throws -> String {
        try await addAccount()
        _ = try await registry.accounts.invite(mail, request)
        try await addHook()
        try await addProvider()
        return try #require(try await addKey(for: third).token).text
    }

    private func survivors(_ token: String) -> [Bool] {
        let tables = registry.records.tables
        let stored = fixture.registers.local(RegisterKeys.key(identityProviderOf: third))?.version.content ?? []
        let hasProvider = (try? IdentityProviderRecord(decoding: stored))?.issuer != nil
        return [
            (try? registry.apiKeys.authenticate(token)) != nil, tables.account(mail)?.record.hasEnded == false,
            !registry.hooks.active.isEmpty, hasProvider,
        ]
    }

    @Test("What the founder made ends when another company gets the carrier, as previewed", arguments: [true, false])
    func gained(isAdmission: Bool) async throws {
        let token = try await equip()
        var cluster = try await SharedCluster(fixture)
        #expect(survivors(token) == [true, true, true, true])
        if isAdmission {
            try await cluster.admit("delta", carriers: [third])
        } else {
            let gamma = cluster.gamma
            try await cluster.agreeing {
                try await gamma.registry.companies.update(
                    MemberCompany(name: "gamma", carriers: [third]),
                    gamma.request
                )
            }
        }
        #expect(survivors(token) == [false, false, false, false])
        let previews = try registry.proposals.list(for: fixture.administrator).flatMap(\.record.request.preview)
        #expect(previews.contains(.init("API keys that end", new: String(token.split(separator: "_")[1]))))
        #expect(previews.contains(.init("accounts that are disabled", new: "1")))
        #expect(previews.count { $0.field.hasSuffix("that are removed") } == 2)
    }

    @Test("A dry run names the accounts that are disabled")
    func named() async throws {
        try await addAccount()
        _ = try await registry.accounts.invite(mail, request)
        _ = try await SharedCluster(fixture)
        let join = SharedCluster.applicant("delta", carriers: [third], identifiers: registry.records.identifiers)
            .request
        let trial = try await registry.dryRun().proposals.admit(
            join,
            fingerprint: join.fingerprint,
            replacing: nil,
            request
        )
        #expect(trial.record.request.preview.contains(.init("accounts that are disabled", new: mail.text)))
    }

    @Test("The founder keeps what it made while it was alone")
    func founder() async throws {
        let token = try await equip()
        fixture.clock.advance(seconds: 1)
        let cluster = try await SharedCluster(fixture)
        let own = MemberCompany(name: "alpha", carriers: [RegistryFixture.verizon, third])
        try await cluster.agreeing { try await registry.companies.update(own, request) }
        #expect(registry.records.knownCharter?.company(of: third) == "alpha")
        #expect(survivors(token) == [true, true, true, true])
    }

    @Test("A carrier that no company lists gets no credential")
    func unlisted() async throws {
        _ = try await SharedCluster(fixture)
        let refusals = [
            await refusal { try await addKey(for: third) }, await refusal { try await addAccount() },
            await refusal { try await addHook() }, await refusal { try await addProvider() },
        ]
        #expect(refusals.allSatisfy { "\($0 as Any)".contains("must belong to a member company") }, "\(refusals)")
    }

    @Test("An upgraded cluster names what companies made for each other, and then ends it once")
    func upgrade() async throws {
        let token = try await equip()
        fixture.clock.advance(seconds: 1)
        let cluster = try await SharedCluster(fixture)
        try await cluster.list([third], with: "gamma")
        let forget = Change(remembered: nil) { _ in Array("an earlier feature".utf8) }
        _ = await fixture.registers.propose(RegisterKeys.key(featuresOf: .current), forget, timeout: .seconds(1))
        func ending(toldTo company: SharedCluster.Company) throws -> [[String]] {
            try registry.companies.list(for: company.caller).map(\.endingCredentials)
        }
        #expect(try ending(toldTo: cluster.gamma).map(\.count) == [0, 0, 4])
        #expect(try ending(toldTo: cluster.alpha).map(\.count) == [0, 0, 0])
        let thief = RegistryFixture.request("theft", try registry.apiKeys.authenticate(token))
        let draft = APIKeyDraft(name: "lasting", role: .carrier, ocn: third)
        #expect("\(await refusal { try await registry.apiKeys.make(draft, thief) } as Any)".contains("ends once"))
        #expect(FeatureLevel.current == FeatureLevel(7), "SharedCredentials must go on reading the features of level 7")
        await registry.runDueWork()
        #expect(survivors(token) == [false, false, false, false])
        #expect(try registry.apiKeys.authenticate(fixture.verizonToken).ocn == RegistryFixture.verizon)

        fixture.clock.advance(seconds: 1)
        var enabled = AccountDraft()
        enabled.isDisabled = false
        try await registry.accounts.change(mail, enabled, cluster.gamma.request)
        await registry.runDueWork()
        #expect(registry.records.tables.account(mail)?.record.isDisabled == false)
    }
}
