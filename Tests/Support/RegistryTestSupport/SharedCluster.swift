import Numbering
import Paxos
import Registry
import Replication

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

    /// Shares a fixture's cluster. The policy doesn't require approvals yet. If the fixture has a company key,
    /// every company seals its private data.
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
        try await admit("beta", carriers: [RegistryFixture.telnyx])
        try await admit("gamma", carriers: [])
        for company in companies { await company.registry.records.adoptCompanyKeys() }
    }

    package func requireApprovals() async throws {
        // Otherwise the first change would wait for the other nodes to describe their files.
        for company in companies {
            _ = await company.registry.nodes.announce(NodeFile(policy: ClusterPolicy().settings))
        }
        _ = try await alpha.registry.policies.set(["requireApproval": "true"], alpha.request)
    }

    /// Revokes the API key that the founder created for beta's carrier.
    package func revokeFoundersKey() async throws {
        _ = try await beta.registry.apiKeys.revoke(String(fixture.telnyxToken.split(separator: "_")[1]), beta.request)
    }

    package func applicant(_ name: String, carriers: [OCN] = [], mail: String? = nil) -> Applicant {
        let identifiers = fixture.registry.records.identifiers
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
        _ = try await alpha.registry.proposals.admit(join, fingerprint: join.fingerprint, replacing: nil, alpha.request)
        try await start(applicant, keyring: keyring)
        await alpha.registry.runDueWork()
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
