import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Replication
import Testing

@Suite("A company's key file, and how its keys enter the charter")
struct CompanyKeyTests {
    private let first: CompanyKey = .make()
    private let second: CompanyKey = .make()

    @Test("Files can be concatenated, even after an editor has saved them")
    func text() throws {
        let edited = "\u{FEFF}" + Keyring([first]).text.replacing("\n", with: "\r\n\r\n").dropLast(2)
        let read = try Keyring(text: edited + "\u{FEFF}" + Keyring([second, first], lost: ["0123abcd"]).text)
        #expect(read.keys.map(\.bytes) == [first.bytes, second.bytes])
        #expect(read.lacking(["\(first)", "0123abcd", "ffffffff"]) == ["ffffffff"])
    }

    @Test("Damage is found, and the error doesn't quote the file")
    func damage() {
        let text = Keyring([first]).text
        var changed = Array(text)
        changed[text.count - 20] = changed[text.count - 20] == "0" ? "1" : "0"
        for damaged in [String(changed), String(text.dropLast(3)), "\nlost all"] {
            let error = #expect(throws: Keyring.Damage.self) { try Keyring(text: damaged) }
            #expect(error?.reason == "is damaged in line 2")
        }
        #expect(throws: Keyring.Damage.self) { try Keyring(text: "") }
    }

    @discardableResult
    private func restart(
        _ node: UInt16,
        of cluster: SharedCluster,
        _ keys: [CompanyKey],
        lost: [CompanyKey] = [],
        adopts: Bool = true
    ) async -> Registry {
        let registry = Registry(
            registers: MemoryRegisters(beside: cluster.fixture.registers, node: NodeID(node)),
            keyring: Keyring(keys, lost: lost.map(\.description)),
            limits: RegistryFixture.limits,
            clock: { [clock = cluster.fixture.clock] in clock.now }
        )
        await registry.start()
        guard adopts else { return registry }
        _ = await registry.nodes.announce(NodeFile())
        await registry.records.adoptCompanyKeys()
        return registry
    }

    private func addNode(of name: String, to cluster: inout SharedCluster, replacing old: NodeID? = nil) async throws {
        let (applicant, alpha) = (cluster.applicant(name, mail: "second@\(name).example"), cluster.alpha)
        let join = applicant.request
        let admission = try await alpha.registry.proposals.admit(
            join,
            fingerprint: join.fingerprint,
            replacing: old,
            alpha.request
        )
        try await cluster.approve(admission.record.id)
        await cluster.seal()
        try await cluster.start(applicant)
        for company in cluster.companies.prefix(3) { await company.registry.runDueWork() }
    }

    private func keys(_ cluster: SharedCluster) -> [String]? {
        cluster.alpha.registry.records.knownCharter?.keyNames(of: "beta")
    }

    private func state(_ cluster: SharedCluster, at registry: Registry? = nil) throws -> String {
        try (registry ?? cluster.alpha.registry).companies.list(for: cluster.alpha.caller)[1].sealing.text
    }

    @Test("A key enters when all of the company's nodes have it, and leaves only when all call it lost")
    func agreement() async throws {
        var cluster = try await SharedCluster(RegistryFixture())
        try await addNode(of: "beta", to: &cluster)
        #expect(try state(cluster) == "Not sealed. The company's nodes have no company.key of their own.")
        await restart(2, of: cluster, [first])
        #expect(try state(cluster) == "Not sealed. Node 4 lacks the key \(first) in its company.key.")
        await restart(4, of: cluster, [first])
        #expect(try state(cluster).hasPrefix("Earlier data is still being sealed."))
        await restart(2, of: cluster, [second])
        await restart(4, of: cluster, [second])
        await restart(2, of: cluster, [second], lost: [first])
        #expect(keys(cluster) == ["\(first)"])
        await restart(4, of: cluster, [second], lost: [first])
        #expect(keys(cluster) == ["\(second)"])
        // A key that turns up again only reads.
        await restart(2, of: cluster, [second, first], lost: [first])
        await restart(4, of: cluster, [second, first], lost: [first])
        #expect(keys(cluster) == ["\(second)"])
    }

    @Test("A new key becomes the current one, in whatever order the file has it")
    func theft() async throws {
        let cluster = try await SharedCluster(RegistryFixture())
        await restart(2, of: cluster, [first])
        await restart(2, of: cluster, [second, first])
        #expect(keys(cluster) == ["\(first)", "\(second)"])
    }

    @Test("A seller's key never becomes the buyer's, even after the seller has left")
    func purchase() async throws {
        let cluster = try await SharedCluster(RegistryFixture())
        await restart(3, of: cluster, [second])
        await restart(2, of: cluster, [first, second])
        let alpha = cluster.alpha
        try await cluster.agreeing {
            try await alpha.registry.cluster.changeMembership(.remove(NodeID(3)), alpha.request).get()
        }
        try await cluster.agreeing { try await alpha.registry.proposals.remove(company: "gamma", alpha.request) }
        await restart(2, of: cluster, [first, second])
        #expect(keys(cluster) == ["\(first)"])
    }

    @Test("A node adopts its key before a carrier's first change")
    func firstChange() async throws {
        let cluster = try await SharedCluster(RegistryFixture())
        let node = await restart(2, of: cluster, [first], adopts: false)
        _ = try await node.sessions.authentication(by: cluster.fixture.telnyxToken[...], isWrite: true)
        #expect(keys(cluster) == ["\(first)"])
    }

    @Test("A company is told to make a new key when another company replaces one of its nodes")
    func exposure() async throws {
        var cluster = try await SharedCluster(RegistryFixture())
        try await addNode(of: "beta", to: &cluster)
        await restart(2, of: cluster, [first])
        await restart(4, of: cluster, [first])
        try await addNode(of: "delta", to: &cluster, replacing: NodeID(4))
        #expect(try state(cluster).contains("Node 4 had the key, and delta replaced that node."))
        await restart(2, of: cluster, [first, second])
        #expect(try !state(cluster).contains("had the key"))
    }

    @Test("A key that another company had before a restore only reads")
    func restored() async throws {
        let cluster = try await SharedCluster(RegistryFixture())
        let source = try #require(
            Restores.register(ofSource: "old", keys: ["beta": [first.publicKey], "gamma": [second.publicKey]])
        )
        _ = await cluster.fixture.registers.propose(
            source.key,
            Change(remembered: nil) { _ in source.content },
            timeout: .zero
        )
        await restart(2, of: cluster, [first, second])
        #expect(keys(cluster) == ["\(first)"])
    }
}
