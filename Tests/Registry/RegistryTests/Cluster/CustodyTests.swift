import Numbering
import Registry
import RegistryTestSupport
import Synchronization
import Testing

/// A node's outbox stands for the email and SMS providers that its operator chooses.
@Suite("A node handles only its own company's codes", .inEachCountry)
struct CustodyTests {
    private let cluster: SharedCluster
    private let origin = RequestOrigin(address: "192.0.2.1")
    private let number = RegistryFixture.number("\(home)2122200123")

    init() async throws { cluster = try await SharedCluster(RegistryFixture()) }

    private func codes(at company: SharedCluster.Company) -> [String] {
        company.outbox.entries.compactMap(\.event?.code)
    }

    @Test("Another company's node answers a reset as for an unknown account, and every node reports a completed one")
    func administratorReset() async throws {
        let reports = Mutex<[String]>([])
        for company in cluster.companies {
            company.registry.accounts.observeAdministratorResets { _ in reports.withLock { $0.append(company.name) } }
        }
        let name = LogInName.account(cluster.alpha.mail)
        try await cluster.gamma.registry.accounts.requestReset(of: name, from: origin)
        #expect(codes(at: cluster.gamma).isEmpty)
        try await cluster.alpha.registry.accounts.requestReset(of: name, from: origin)
        let code = try #require(codes(at: cluster.alpha).first)
        #expect(reports.withLock { $0.isEmpty })
        try await cluster.beta.registry.accounts.setPassword(
            of: name,
            code: code,
            to: "a new long password",
            from: origin
        )
        #expect(reports.withLock { $0.sorted() } == ["alpha", "beta", "gamma"])
    }

    @Test("A cluster with one operator reports an administrator's reset too")
    func resetWithOneOperator() async throws {
        let fixture = try await RegistryFixture()
        let (accounts, mail) = (fixture.registry.accounts, SharedCluster.mail("ops@only.example"))
        let cost = ScryptCost(logRounds: 4, blockSize: 8, parallelism: 1)
        _ = try await accounts.bootstrap(BootstrapAccount.make(mail: mail, cost: cost).1)
        let reports = Mutex(0)
        accounts.observeAdministratorResets { _ in reports.withLock { $0 += 1 } }
        try await accounts.requestReset(of: .account(mail), from: origin)
        let code = try #require(fixture.outbox.entries.compactMap(\.event?.code).first)
        try await accounts.setPassword(of: .account(mail), code: code, to: "a new long password", from: origin)
        #expect(reports.withLock { $0 } == 1)
    }

    @Test("An invitation at another company's node is shown to the inviter, and never sent")
    func invitation() async throws {
        let issued = try await cluster.gamma.registry.accounts.invite(cluster.beta.mail, cluster.beta.request)
        #expect(issued.code != nil && codes(at: cluster.gamma).isEmpty)
        cluster.fixture.clock.advance(seconds: 61)
        let foreign = await refusal {
            try await cluster.gamma.registry.accounts.invite(cluster.beta.mail, cluster.gamma.request)
        }
        #expect(foreign == .notFound)
    }

    @Test("A subscriber's reset and a sign-up are refused at another company's node")
    func subscriber() async throws {
        let (beta, gamma) = (cluster.beta, cluster.gamma)
        _ = try await beta.registry.numbers.allocate(number, to: RegistryFixture.telnyx, changes: .none, beta.request)
        _ = try await beta.registry.accounts.inviteSubscriber(of: number, beta.request)
        let code = try #require(codes(at: beta).first)
        try await beta.registry.accounts.setPassword(
            of: .number(number),
            code: code,
            to: "correct horse battery",
            from: origin
        )
        // The refusal doesn't depend on whether the contact exists.
        for contact in [nil, ContactKind.mail] {
            let reset = await refusal {
                try await gamma.registry.accounts.requestReset(of: .number(number), to: contact, from: origin)
            }
            #expect(reset == .otherCompany("beta"))
        }
        let free = RegistryFixture.number("\(home)2122200124")
        let signUp = Subscription(number: free, registrar: RegistryFixture.telnyx, contact: gamma.mail)
        #expect(
            await refusal { try await gamma.registry.accounts.requestSubscription(signUp, from: origin) }
                == .otherCompany("beta")
        )
        #expect(codes(at: gamma).isEmpty)
    }

    @Test("Single sign-on is refused at another company's node, whose operator could pose as the provider")
    func singleSignOn() async throws {
        var draft = IdentityProviderDraft()
        (draft.issuer, draft.clientID, draft.mailDomains) = ("https://login.beta.example", "registry", ["beta.example"])
        _ = try await cluster.beta.registry.identityProviders.put(RegistryFixture.telnyx, draft, cluster.beta.request)
        let trip = ProviderRoundTrip(secret: "visitor", returnAddress: "https://gamma.example/login/company")
        for company in [cluster.beta, cluster.gamma] {
            let answer = await Answer.of {
                try await company.registry.sessions.providerAddress(for: cluster.beta.mail, trip, from: origin)
            }
            #expect("\(answer)".contains("only at the nodes of beta") == (company.name == "gamma"))
        }
    }
}
