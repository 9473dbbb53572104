import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Replication
import Testing
import Wire

/// Delta is a member that has never had a node, as after a restore. Gamma has lost its node. A majority is three.
@Suite("Join requests that a company's CA has signed")
struct SignedJoinTests {
    private let cluster: SharedCluster
    private let gammaCA: CompanyCA = CompanyCA()
    private let deltaCA: CompanyCA = CompanyCA()
    private var alpha: SharedCluster.Company { cluster.alpha }
    private var now: Timestamp { cluster.fixture.clock.now }

    init() async throws {
        cluster = try await SharedCluster(RegistryFixture())
        _ = try await alpha.registry.cluster.changeMembership(.remove(NodeID(3)), alpha.approved).get()
        var charter = try #require(alpha.registry.records.knownCharter)
        charter.companies.insert(MemberCompany(name: "delta", carriers: []), at: 2)
        await write(RegisterKeys.charter, RecordCodec.encode(charter))
        await gammaCA.publish(for: "gamma", in: cluster)
        await deltaCA.publish(for: "delta", in: cluster)
    }

    private func write(_ key: RegisterKey, _ content: [UInt8]) async {
        _ = await alpha.registers.propose(key, Change(remembered: nil) { _ in content }, timeout: .seconds(1))
    }

    private func node(of company: String, carriers: [OCN] = []) -> JoinRequest {
        var request = cluster.applicant(company, carriers: carriers).request
        request.administrator = nil
        return request
    }

    /// Returns the proposal's state and approvals.
    private func admit(_ join: JoinRequest, replacing node: NodeID? = nil) async throws -> String {
        let sent = try JoinRequest(text: join.text)
        let proposal = try await alpha.registry.proposals.admit(
            sent,
            fingerprint: join.fingerprint,
            replacing: node,
            in: "production",
            alpha.request
        ).record
        return ([proposal.state.rawValue] + proposal.approvals).joined(separator: " ")
    }

    @Test("After a restore, a company's first node needs no majority, and its second does")
    func returning() async throws {
        #expect(try await admit(deltaCA.signing(node(of: "delta"), at: now)) == "approved alpha")
        #expect(alpha.registry.records.status.latest.members.last?.name == "4 (delta)")
        #expect(try await admit(deltaCA.signing(node(of: "delta"), at: now)) == "open alpha delta")
    }

    @Test("A company whose node was removed gets its own vote, and no more")
    func lostNode() async throws {
        let join = try gammaCA.signing(node(of: "gamma"), at: now)
        #expect(try await admit(join) == "open alpha gamma")
        #expect(try await admit(join) == "open alpha gamma")
    }

    @Test("A company with a working node votes there")
    func workingNode() async throws {
        let betaCA = CompanyCA()
        await betaCA.publish(for: "beta", in: cluster)
        #expect(
            try await admit(betaCA.signing(node(of: "beta"), at: now, replacing: 2), replacing: NodeID(2))
                == "open alpha"
        )
    }

    @Test("A signature counts only from the company's present CA, and only for the node")
    func worthless() async throws {
        var changed = try deltaCA.signing(node(of: "delta"), at: now)
        changed.nodeKey = node(of: "delta").nodeKey
        let requests: [JoinRequest] = try [
            node(of: "delta"), changed, gammaCA.signing(node(of: "delta"), at: now),
            deltaCA.signing(cluster.applicant("delta").request, at: now),
            deltaCA.signing(node(of: "delta", carriers: [RegistryFixture.defunct]), at: now),
        ]
        for join in requests { #expect(try await admit(join) == "open alpha") }
        #expect(
            try await admit(deltaCA.signing(node(of: "delta"), at: now, replacing: 2), replacing: NodeID(2))
                == "open alpha"
        )
        await CompanyCA().publish(for: "delta", from: StoreID(8), in: cluster)
        #expect(try await admit(deltaCA.signing(node(of: "delta"), at: now)) == "open alpha")
    }

    @Test("A signature ends after seven days, and counts only in the cluster that it names")
    func old() async throws {
        #expect(try await admit(deltaCA.signing(node(of: "delta"), at: now.adding(days: -7))) == "open alpha")
        let drill = try deltaCA.signing(node(of: "delta"), at: now, for: "drill")
        #expect(try await admit(drill) == "open alpha")
        #expect(try await admit(JoinRequest(text: drill.text + "cluster: production\n")) == "open alpha")
    }

    @Test("A signature approves only the replacement that it names")
    func replacement() async throws {
        #expect(try await admit(deltaCA.signing(node(of: "delta"), at: now)) == "approved alpha")
        let join = try deltaCA.signing(node(of: "delta"), at: now)
        let forged = try JoinRequest(text: join.text + "replaces: 4\n")
        for request in [join, forged, try deltaCA.signing(join, at: now, replacing: 5)] {
            #expect(try await admit(request, replacing: NodeID(4)) == "open alpha")
        }
        let meant = try deltaCA.signing(join, at: now, replacing: 4)
        #expect(try await admit(meant, replacing: NodeID(4)) == "open alpha delta")
    }

    @Test("A request that is signed after it was proposed needs no majority either")
    func signedLater() async throws {
        let join = node(of: "delta")
        #expect(try await admit(join) == "open alpha")
        for _ in 1...2 { #expect(try await admit(deltaCA.signing(join, at: now)) == "approved alpha") }
    }

    @Test("The fingerprint leaves out the signature")
    func fingerprint() throws {
        let join = node(of: "delta")
        #expect(try deltaCA.signing(join, at: now).fingerprint == join.fingerprint)
    }

    @Test("A company that names its administrator again is told to leave that out")
    func sameAdministrator() async throws {
        let join = cluster.applicant("gamma").request
        let refused = await refusal {
            try await alpha.registry.proposals.admit(join, fingerprint: join.fingerprint, replacing: nil, alpha.request)
        }
        #expect(String(describing: refused).contains("join without --administrator"))
    }
}
