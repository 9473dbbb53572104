import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Replication
import Testing

@Suite("Two companies can't trap each other")
struct CompanyPairTests {
    private var cluster: SharedCluster
    private var members: [String] { cluster.alpha.registry.records.status.latest.members.filter(\.isVoter).map(\.name) }

    init() async throws {
        cluster = try await SharedCluster(RegistryFixture())
        try await cluster.removeGamma()
    }

    private func admit(_ join: JoinRequest, replacing node: UInt16?) async throws -> Proposal {
        let beta = cluster.beta
        return try await beta.registry.proposals.admit(
            join,
            fingerprint: join.fingerprint,
            replacing: node.map { NodeID($0) },
            beta.request
        ).record
    }

    private func node(of company: String) -> JoinRequest {
        var join = cluster.applicant(company).request
        (join.administrator, join.peer, join.api) = (nil, "new.example:7441", "https://new.example:8441")
        return join
    }

    @Test("Each replaces its own node alone")
    func replacement() async throws {
        #expect(try await admit(node(of: "beta"), replacing: 2).state == .approved)
        _ = MemoryRegisters(beside: cluster.fixture.registers, node: NodeID(4))
        await cluster.beta.registry.runDueWork()
        #expect(members == ["1 (alpha)", "4 (beta)"])
    }

    @Test("Whatever gives a company more needs the other")
    func gains() async throws {
        #expect(try await admit(node(of: "beta"), replacing: nil).state == .open)
        #expect(try await admit(node(of: "beta"), replacing: 1).state == .open)
        #expect(try await admit(node(of: "alpha"), replacing: 1).state == .open)
        var join = cluster.applicant("beta", mail: "second@beta.example").request
        (join.peer, join.api) = ("new.example:7441", "https://new.example:8441")
        #expect(try await admit(join, replacing: 2).state == .open)
        let beta = cluster.beta
        let removal = try await beta.registry.cluster.changeMembership(.remove(NodeID(1)), beta.request)
        #expect("\(removal)".contains("approvalNeeded"))
        let ousting = await refusal { try await beta.registry.proposals.remove(company: "alpha", beta.request) }
        #expect(ousting != nil && members == ["1 (alpha)", "2 (beta)"])
    }

    @Test("A new node that never starts can be removed alone, and until then allows no second replacement")
    func stuckLearner() async throws {
        _ = try await admit(node(of: "beta"), replacing: 2)
        var second = node(of: "beta")
        (second.peer, second.api) = ("other.example:7441", "https://other.example:8441")
        #expect(try await admit(second, replacing: 2).state == .open)
        let beta = cluster.beta
        _ = try await beta.registry.cluster.changeMembership(.remove(NodeID(4)), beta.request).get()
        #expect(beta.registry.records.status.latest.members.count == 2)
    }

    @Test("Neither can leave the cluster to a company without a voter")
    func stranding() async throws {
        let (alpha, beta) = (cluster.alpha, cluster.beta)
        _ = try await alpha.registry.cluster.changeMembership(.remove(NodeID(2)), beta.approved).get()
        let refused = await refusal { try await alpha.registry.proposals.remove(company: "alpha", alpha.request) }
        #expect("\(refused as Any)".contains("can leave only while") && members == ["1 (alpha)"])
    }

    @Test("Each leaves alone, with its nodes and administrators")
    func leaving() async throws {
        let (alpha, beta) = (cluster.alpha, cluster.beta)
        try await beta.registry.proposals.remove(company: "beta", beta.request)
        #expect(members == ["1 (alpha)"] && alpha.registry.records.knownCharter?.companies.map(\.name) == ["alpha"])
        #expect(throws: AuthenticationError.revoked) { try alpha.registry.apiKeys.authenticate(beta.token) }
        cluster.fixture.clock.advance(days: 1)
        await alpha.registry.runDueWork()
        #expect(
            try alpha.registry.proposals.list(for: alpha.caller).map(\.record.state) == [
                .done, .done, .done, .done, .done,
            ]
        )
        _ = try await alpha.registry.policies.set(["pinDays": "3"], alpha.request)
    }
}
