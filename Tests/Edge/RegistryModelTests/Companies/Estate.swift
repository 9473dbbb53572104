import Formats
import Numbering
import Registry
import RegistryTestSupport

/// What the companies of a shared cluster have, and the requests that one of them aims at the other two's records.
///
/// A harmful request has a target of its own wherever another could spoil it, so that their order doesn't matter.
final class Estate {
    struct Carrier {
        let ocn: String
        /// The index of the company that serves the carrier, and of its node.
        let node: Int
        /// The digit that tells its blocks from the others'.
        let digit: Int

        var block: String { "1212736-\(digit)" }
        var britishBlock: String { "44207946\(digit)000-44207946\(digit)999" }
    }

    /// A private value that is no mark, because answers may repeat what the rival itself has sent.
    static let rightGuess: String = "guessright"
    static let wrongGuess: String = "guesswrong"
    static let rivalURL: String = "https://rival.example/events"

    private(set) var cluster: SharedCluster
    private(set) var servers: [TestServer]
    let own: Carrier
    let victim: Carrier
    /// The third company's carrier, which the victim ports with.
    let partner: Carrier
    /// A carrier of no member.
    let outsider: Carrier
    /// More carriers of the victim's company, for the requests that end one.
    let spares: [String] = ["7001", "7002", "7003"]

    private(set) var attempts: [Trespass] = []
    /// The values that the rival must never see.
    var marks: Set<String> = []
    /// The token of an OCN manager's API key, by carrier.
    private(set) var managers: [String: String] = [:]
    /// The test's own requests that went wrong.
    var faults: Set<String> = []
    private var markCount: Int = 1_000
    private var numberCount: Int = 100

    var rival: SharedCluster.Company { cluster.companies[own.node] }
    var now: Timestamp { cluster.fixture.clock.now }

    /// The seed gives each company its part.
    init(seed: UInt64, isSealed: Bool) async throws {
        cluster = try await SharedCluster(RegistryFixture(hasCompanyKey: isSealed))
        servers = cluster.companies.map { TestServer($0.registry) }
        let members = ["9104", "073H", "6529"].enumerated().map { Carrier(ocn: $1, node: $0, digit: $0) }
        let (first, step) = (Int(seed % 3), Int(seed / 3 % 2) + 1)
        own = members[first]
        victim = members[(first + step) % 3]
        partner = members[(first + 2 * step) % 3]
        outsider = Carrier(ocn: "8000", node: first, digit: 3)
        try await found()
        try await addNumbers()
        try await addPorts()
        try await addCarrierRecords()
        try await addRegistryRecords()
        await wait(seconds: 61)
    }

    private func found() async throws {
        for company in cluster.companies {
            company.registry.messages.show(TestDeliveries())
            company.registry.hooks.show(AcceptingReceiver())
            await company.registry.nodes.announce(NodeFile(policy: ClusterPolicy().settings))
        }
        for (index, ocn) in (["6529", outsider.ocn] + spares).enumerated() {
            let body: Fields = [
                "ocn": ocn, "company": "Carrier \(ocn)", "routingNumber": "+1415999000\(index)",
                "declinesSubscriberPorts": false,
            ]
            try await administer(victim, Request("POST /v1/ocns", body: body))
        }
        for member in [own, victim, partner] {
            let body: Fields = ["carriers": [member.ocn] + (member.ocn == victim.ocn ? spares : [])]
            let name = cluster.companies[member.node].name
            try await administer(member, Request("PATCH /v1/companies/{name}", name, body: body))
        }
        try await administer(victim, World.britishPlan(agingDays: 30))
        for privacy in ["personal", "audited", "private", "shared"] {
            let body: Fields = ["name": "all_" + privacy, "privacy": privacy]
            try await administer(victim, Request("POST /v1/fields", body: body))
        }
        // A carrier of no member has only the credentials from a time when it had one.
        try await cluster.list([RegistryFixture.ocn(outsider.ocn)], with: rival.name)
        for carrier in [own, victim, partner, outsider] { try await equip(carrier) }
        try await administer(own, Request("PATCH /v1/companies/{name}", rival.name, body: ["carriers": [own.ocn]]))
    }

    /// Admits a fourth company, and returns its carrier.
    func admitLatecomer(keyring: Keyring? = nil) async throws -> Carrier {
        let carrier = Carrier(ocn: "8100", node: servers.count, digit: 4)
        let body: Fields = [
            "ocn": carrier.ocn, "company": "Latecomer", "routingNumber": "+14159980000",
            "declinesSubscriberPorts": false,
        ]
        try await administer(victim, Request("POST /v1/ocns", body: body))
        try await cluster.admit("omega", carriers: [RegistryFixture.ocn(carrier.ocn)], keyring: keyring)
        let registry = cluster.companies[carrier.node].registry
        await registry.records.adoptCompanyKeys()
        servers.append(TestServer(registry))
        return carrier
    }

    /// Gives a carrier a manager, blocks and settings.
    func equip(_ carrier: Carrier) async throws {
        let key: Fields = ["name": mark("key", of: carrier), "role": "ocnManager", "ocn": carrier.ocn]
        managers[carrier.ocn] = try await administer(carrier, Request("POST /v1/api-keys", body: key))["token"]
        for block in [carrier.block, carrier.britishBlock] { try await grant(block, to: carrier) }
        let desk = ["name": mark("desk", of: carrier), "mail": mark("desk", of: carrier) + "@example.net"]
        let settings: Fields = ["routingNumber": "+1212738000\(carrier.digit)", "contacts": [desk]]
        try await administer(carrier, Request("PATCH /v1/ocns/{ocn}", carrier.ocn, body: settings))
        let field: Fields = ["name": "plan", "privacy": "private", "description": mark("field", of: carrier)]
        try await manage(carrier, Request("POST /v1/fields", body: field))
    }

    // MARK: - Building

    func add(_ kind: Trespass.Kind, _ requests: Request...) {
        attempts += requests.map { Trespass(kind: kind, request: $0) }
    }

    /// Returns a new value, which is a mark unless the rival oversees the carrier.
    func mark(_ label: String, of carrier: Carrier? = nil) -> String {
        markCount += 1
        let text = "\(label)-\(markCount)"
        if carrier?.node != own.node { marks.insert(text) }
        return text
    }

    func freeNumber(of carrier: Carrier, isBritish: Bool = false) -> String {
        numberCount += 1
        return (isBritish ? "+44207946" : "+1212736") + "\(carrier.digit)\(numberCount)"
    }

    func grant(_ block: String, to carrier: Carrier) async throws {
        try await administer(carrier, Request("POST /v1/blocks", body: ["block": block, "ocn": carrier.ocn]))
    }

    /// Sends a request as the administrator of a carrier's company.
    @discardableResult
    func administer(_ carrier: Carrier, _ request: Request) async throws -> Reply {
        try await prepare(request, at: carrier.node, token: cluster.companies[carrier.node].token)
    }

    /// Sends a request as a carrier's manager, and returns the ID in the answer.
    @discardableResult
    func manage(_ carrier: Carrier, _ request: Request) async throws -> String {
        try await manageReply(carrier, request)["id"] ?? "none"
    }

    func manageReply(_ carrier: Carrier, _ request: Request) async throws -> Reply {
        // The founder's nodes keep the private data of a carrier of no member.
        let isKeptByFounder =
            carrier.ocn == outsider.ocn && rival.registry.records.knownCharter?.company(of: OCN(carrier.ocn)) == nil
        return try await prepare(request, at: isKeptByFounder ? 0 : carrier.node, token: managers[carrier.ocn])
    }

    @discardableResult
    func prepare(_ request: Request, at node: Int, token: String?) async throws -> Reply {
        let reply = try await server(node, for: request).respond(to: request, token: token)
        if let proposal = reply.json?["proposal"]?.string {
            try await cluster.approve(proposal)
        } else if !reply.isSuccess {
            faults.insert("Setting up: \(request.route) -> \(reply.text)")
        }
        return reply
    }

    /// Only the first node can check certificates and knows places.
    func server(_ node: Int, for request: Request) -> TestServer {
        servers[request.body?["certificate"] != nil || request.route == "GET /v1/places" ? 0 : node]
    }

    func wait(seconds: Int) async {
        for server in servers { await finishJobs(at: server) }
        cluster.fixture.clock.advance(seconds: seconds)
        var position: UInt64
        repeat {
            position = cluster.fixture.registers.store.lastPosition
            for server in servers { await server.runDueWork() }
        } while position != cluster.fixture.registers.store.lastPosition
    }

    func finishJobs(at server: TestServer) async {
        await server.registry.jobs.waitForJobs()
        let deadline = ContinuousClock.now + Hang.limit
        while !server.registry.jobs.isIdle, ContinuousClock.now < deadline { await Task.yield() }
    }
}
