import Numbering
import Paxos
import Registry
import Replication
import Wire

/// The fixture's cluster, shared by three companies with a node each. Alpha has Verizon, and beta has Telnyx.
package struct SharedCluster: Sendable {
    package struct Company: Sendable {
        package let name: String
        package let registers: MemoryRegisters
        package let registry: Registry
        /// What the operator of the company's node can read.
        package let outbox: DevelopmentOutbox
        package let token: String
        package let mail: MailAddress
        package let password: String

        package var caller: Caller { get throws { try registry.apiKeys.authenticate(token) } }

        /// A new request of the company's administrator.
        package var request: RegistryRequest {
            get throws { RegistryRequest(id: registry.records.identifiers.requestID(), caller: try caller) }
        }

        /// The same, as it is carried out once a majority has approved it.
        package var approved: RegistryRequest { get throws { try request.approved } }
    }

    package struct Applicant: Sendable {
        package let request: JoinRequest
        package let token: String
        package let password: String
    }

    private static let cost = ScryptCost(logRounds: 4, blockSize: 8, parallelism: 1)

    package let fixture: RegistryFixture
    package private(set) var companies: [Company] = []
    private let identityProviders: any IdentityProviderAccess

    package var alpha: Company { companies[0] }
    package var beta: Company { companies[1] }
    package var gamma: Company { companies[2] }

    /// Shares a fixture's cluster. If the fixture has a company key, every company seals its private data.
    package init(
        _ fixture: RegistryFixture,
        identityProviders: any IdentityProviderAccess = NoIdentityProviders()
    ) async throws {
        self.fixture = fixture
        self.identityProviders = identityProviders
        let (registry, mail) = (fixture.registry, Self.mail("ops@alpha.example"))
        fixture.registers.followMemberships()
        let (password, account) = BootstrapAccount.make(mail: mail, cost: Self.cost)
        _ = try await registry.accounts.bootstrap(account)
        var file = NodeFile()
        file.publicKey = String(repeating: "a", count: 64)
        _ = await registry.nodes.announce(file)
        companies = [
            Company(
                name: "alpha",
                registers: fixture.registers,
                registry: registry,
                outbox: fixture.outbox,
                token: fixture.administratorToken,
                mail: mail,
                password: password
            )
        ]
        let founder = MemberCompany(name: "alpha", carriers: [RegistryFixture.verizon])
        _ = try await registry.companies.found(founder, alpha.request)
        // Only a cluster that 0.5.0 shared can have several companies and no key.
        if registry.records.keyring.keys.isEmpty {
            try await rewriteCharter { $0 + [MemberCompany(name: "beta", carriers: [])] }
        }
        try await admit("beta", carriers: [])
        // An admission with the carrier would end the fixture's key for it.
        try await list([RegistryFixture.telnyx], with: "beta")
        try await admit("gamma", carriers: [])
        await seal()
    }

    /// Lets the nodes list their keys and seal their stores, and then go on with what waits for that.
    package func seal() async {
        for company in companies { await company.registry.records.adoptCompanyKeys() }
        for _ in 0..<3 {
            for company in companies { await company.registry.sealOnce() }
        }
        for company in companies { await company.registry.proposals.workOnce() }
    }

    /// Gives carriers to a company without a vote, and leaves their credentials alone.
    package func list(_ carriers: [OCN], with name: String) async throws {
        try await rewriteCharter { companies in
            companies.map {
                let kept = $0.carriers.filter { !carriers.contains($0) }
                return MemberCompany(name: $0.name, carriers: $0.name == name ? kept + carriers : kept)
            }
        }
    }

    /// Makes one company the only one, with every carrier, so that no boundary holds it back.
    package func surrender(to name: String) async throws {
        let carriers = fixture.registry.records.tables.ocns.map(\.record.ocn)
        try await rewriteCharter { _ in [MemberCompany(name: name, carriers: carriers)] }
    }

    private func rewriteCharter(_ change: @escaping @Sendable ([MemberCompany]) -> [MemberCompany]) async throws {
        let rewrite = Change(remembered: nil) { base in
            guard var charter = try? Charter(decoding: base?.content ?? []) else { return nil }
            charter.companies = change(charter.companies)
            return RecordCodec.encode(charter, over: base?.content)
        }
        guard case .chosen = await fixture.registers.propose(RegisterKeys.charter, rewrite, timeout: .seconds(1)) else {
            throw FixtureError()
        }
    }

    /// Has the members approve a proposal until it has a majority.
    package func approve(_ id: String) async throws {
        for company in companies where alpha.registry.records.knownCharter?[company.name] != nil {
            let state = try await company.registry.proposals.answer(id, approves: true, company.request).record.state
            if state == .failed { throw FixtureError() }
            if state != .open { return }
        }
    }

    /// Makes a change, and has the members approve it if that is needed.
    package func agreeing<Value>(to change: () async throws -> Value) async throws {
        do {
            if let id = try await (change() as? NewAPIKey)?.proposal { try await approve(id) }
        } catch RequestFailure.rejected(.approvalNeeded(let id)), MembershipFailure.denied(.approvalNeeded(let id)) {
            try await approve(id)
        }
    }

    /// Removes gamma's node and then gamma, so that two companies are left.
    package mutating func removeGamma() async throws {
        let (registry, alpha) = (alpha.registry, alpha)
        try await agreeing { try await registry.cluster.changeMembership(.remove(NodeID(3)), alpha.request).get() }
        try await agreeing { try await registry.proposals.remove(company: "gamma", alpha.request) }
        companies.removeLast()
    }

    package func applicant(_ name: String, carriers: [OCN] = [], mail: String? = nil) -> Applicant {
        Self.applicant(name, carriers: carriers, mail: mail, identifiers: fixture.registry.records.identifiers)
    }

    package static func applicant(_ name: String, carriers: [OCN], mail: String? = nil, identifiers: IdentifierSource)
        -> Applicant
    {
        let (token, key) = BootstrapKey.make(identifiers: identifiers)
        let (password, account) = BootstrapAccount.make(
            mail: Self.mail(mail ?? "ops@\(name).example"),
            cost: Self.cost,
            identifiers: identifiers
        )
        var request = JoinRequest(
            company: MemberCompany(name: name, carriers: carriers),
            store: StoreID(identifiers.gusi().high),
            peer: "\(name).example:7441",
            api: "https://\(name).example:8441",
            nodeKey: Hexadecimal.encode(identifiers.bytes(32))
        )
        request.administrator = JoinRequest.Administrator(account: account, apiKey: key)
        return Applicant(request: request, token: token.text, password: password)
    }

    /// Admits a company at once, and waits until its node is a voter.
    package mutating func admit(_ name: String, carriers: [OCN], keyring: Keyring? = nil) async throws {
        let applicant = applicant(name, carriers: carriers)
        let join = applicant.request
        let proposals = alpha.registry.proposals
        let admission = try await proposals.admit(join, fingerprint: join.fingerprint, replacing: nil, alpha.request)
        if admission.record.state == .open { try await approve(admission.record.id) }
        if companies.count == 1, alpha.registry.records.keyring.keys.isEmpty {
            var newcomer = Caller(role: .systemAdministrator, actor: "cluster")
            newcomer.credential.company = name
            _ = try await proposals.answer(
                admission.record.id,
                approves: true,
                RegistryFixture.request("join", newcomer)
            )
        }
        await seal()
        try await start(applicant, keyring: keyring)
        for company in companies { await company.registry.runDueWork() }
    }

    /// Starts the node that was added last. It gets a new company key if the founder's node has one.
    package mutating func start(_ applicant: Applicant, keyring: Keyring? = nil) async throws {
        let registers = MemoryRegisters(beside: fixture.registers, node: fixture.registers.status.latest.largestNode)
        let clock = fixture.clock
        let outbox = DevelopmentOutbox { clock.now }
        let own = fixture.registry.records
        let keyring = keyring ?? Keyring(own.keyring.keys.isEmpty ? [] : [.make(identifiers: own.identifiers)])
        registers.index(with: keyring)
        let registry = Registry(
            registers: registers,
            keyring: keyring,
            identityProviders: identityProviders,
            limits: fixture.registry.records.limits,
            clock: { clock.now },
            identifiers: fixture.registry.records.identifiers,
            messenger: outbox,
            hasher: fixture.hasher
        )
        await registry.start()
        guard let mail = applicant.request.administrator?.account.mail else { throw FixtureError() }
        companies.append(
            Company(
                name: applicant.request.company.name,
                registers: registers,
                registry: registry,
                outbox: outbox,
                token: applicant.token,
                mail: mail,
                password: applicant.password
            )
        )
    }

    package static func mail(_ text: String) -> MailAddress {
        guard let mail = MailAddress(text) else { preconditionFailure("\(text) is no email address") }
        return mail
    }
}
