import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Replication
import Testing
import Wire

@Suite("Member companies and their proposals")
struct CompanyTests {
    private var cluster: SharedCluster
    private var alpha: SharedCluster.Company { cluster.alpha }
    private var beta: SharedCluster.Company { cluster.beta }
    private var gamma: SharedCluster.Company { cluster.gamma }

    init() async throws { cluster = try await SharedCluster(RegistryFixture()) }

    private var members: [String] { alpha.registry.records.status.latest.members.filter(\.isVoter).map(\.name) }

    private func proposal<Value>(of request: () async throws -> Value) async throws -> String {
        let answer = await Answer.of(request)
        let id: String? = if case .approvalNeeded(let id)? = answer.refusal { id } else { nil }
        return try #require(id, "\(answer)")
    }

    private func removal(of node: UInt16, by company: SharedCluster.Company) async throws -> String {
        let result = try await company.registry.cluster.changeMembership(.remove(NodeID(node)), company.request)
        let id: String? = if case .failure(.denied(.approvalNeeded(let id))) = result { id } else { nil }
        return try #require(id, "\(result)")
    }

    private func answer(_ id: String, _ approves: Bool, by company: SharedCluster.Company) async throws -> ProposalState
    {
        try await company.registry.proposals.answer(id, approves: approves, company.request).record.state
    }

    private func refusalText<Value>(of request: () async throws -> Value) async -> String {
        await refusal(of: request).map { "\($0)" } ?? ""
    }

    @Test("Nodes and administrators belong to their companies, and so do the keys that they create")
    func belonging() async throws {
        #expect(members == ["1 (alpha)", "2 (beta)", "3 (gamma)"])
        let draft = APIKeyDraft(name: "second", role: .systemAdministrator, ocn: nil)
        let made = try await alpha.registry.apiKeys.make(draft, beta.request)
        try await cluster.approve(try #require(made.proposal))
        let key = made.key.record
        let listed = try alpha.registry.companies.list(for: gamma.caller)
        #expect(Set(listed[1].administrators ?? []) == ["ops@beta.example", try beta.caller.actor, "key:" + key.id])
        #expect(try alpha.registry.companies.list(for: cluster.fixture.verizonCaller)[1].administrators == nil)
    }

    @Test("A join request survives an email, and any change to it changes its fingerprint")
    func requestText() throws {
        let request = cluster.applicant("delta", carriers: [RegistryFixture.defunct]).request
        let quoted = "Subject: our node\r\n\r\n" + request.text.split(separator: "\n").map { "> \($0)  \r\n" }.joined()
        #expect(try JoinRequest(text: quoted) == request)
        #expect(request.hasFingerprint(request.fingerprint.lowercased().replacing("-", with: " ")))
        #expect(
            try !JoinRequest(text: request.text.replacing(":7441", with: ":7442")).hasFingerprint(request.fingerprint)
        )
        #expect(throws: FieldError.self) { try JoinRequest(text: request.text.replacing("nodeKey", with: "node")) }
    }

    @Test("An admission is refused for a wrong fingerprint, a taken carrier or address, and a node that was removed")
    func refusedAdmissions() async throws {
        func admit(_ join: JoinRequest, _ fingerprint: String? = nil) async throws -> String {
            let (fingerprint, request) = (fingerprint ?? join.fingerprint, try alpha.request)
            return await refusalText {
                try await alpha.registry.proposals.admit(join, fingerprint: fingerprint, replacing: nil, request)
            }
        }
        let join = cluster.applicant("delta").request
        #expect(try await admit(join, "7Q4M").contains("match the request"))
        #expect(
            try await admit(cluster.applicant("delta", carriers: [RegistryFixture.telnyx]).request).contains(
                "belongs to beta"
            )
        )
        #expect(try await admit(cluster.applicant("delta", mail: "ops@beta.example").request) == "addressInUse")
        #expect(
            try await admit(cluster.applicant("delta", carriers: [RegistryFixture.ocn("9140")]).request).hasPrefix(
                "ocnUnknown"
            )
        )
        var mistyped = cluster.applicant("gama").request
        mistyped.administrator = nil
        #expect(try await admit(mistyped).contains("no member is named gama"))
        #expect(alpha.registry.records.knownCharter?.companies.count == 3)

        #expect(try await admit(join) == "")
        try await cluster.approve(try #require(beta.registry.records.proposals(awaiting: beta.caller).first).id)
        #expect(try alpha.registry.admissions.membership(awaiting: join.nodeKey).largestNode == NodeID(4))
        try await cluster.approve(removal(of: 4, by: alpha))
        await beta.registry.runDueWork()
        #expect(alpha.registry.records.status.latest.members.count == 3)
        #expect(
            await refusalText { try alpha.registry.admissions.membership(awaiting: join.nodeKey) }.contains("failed")
        )
        #expect(try await admit(join).contains("was admitted before"))
    }

    @Test("A replacement becomes a voter only when it has caught up, and the old node leaves in the same step")
    mutating func replacement() async throws {
        let applicant = cluster.applicant("gamma", mail: "second@gamma.example")
        let join = applicant.request
        let admission = try await beta.registry.proposals.admit(
            join,
            fingerprint: join.fingerprint,
            replacing: NodeID(3),
            beta.request
        )
        #expect(
            try await beta.registry.proposals.answer(admission.record.id, approves: true, gamma.request).record.state
                == .approved
        )
        await beta.registry.runDueWork()
        #expect(members == ["1 (alpha)", "2 (beta)", "3 (gamma)"])
        try await cluster.start(applicant)
        await beta.registry.runDueWork()
        #expect(members == ["1 (alpha)", "2 (beta)", "4 (gamma)"])
        let event = await alpha.registry.cluster.event(of: alpha.registry.records.status.epoch)
        #expect(event?.summary == "made node 4 (gamma) a voter and removed node 3 (gamma)" && event?.company == "beta")
    }

    @Test("Two companies remove the node of one that has vanished, replace the company and shut it out")
    mutating func vanished() async throws {
        #expect(try await answer(removal(of: 3, by: alpha), true, by: beta) == .done)
        #expect(members == ["1 (alpha)", "2 (beta)"])

        let applicant = cluster.applicant("delta")
        let join = applicant.request
        let admission = try await alpha.registry.proposals.admit(
            join,
            fingerprint: join.fingerprint,
            replacing: nil,
            alpha.request
        )
        #expect(try await answer(admission.record.id, true, by: beta) == .approved)
        try await cluster.start(applicant)
        let id = try await proposal { try await alpha.registry.proposals.remove(company: "gamma", alpha.request) }
        #expect(try await answer(id, true, by: beta) == .open)
        #expect(try await answer(id, true, by: cluster.companies[3]) == .done)
        #expect(throws: AuthenticationError.revoked) { try alpha.registry.apiKeys.authenticate(gamma.token) }
        #expect(alpha.registry.records.tables.account(gamma.mail)?.record.isDisabled == true)
    }

    @Test("A proposal is rejected by a majority, canceled by its company, or expires")
    func endings() async throws {
        let rejected = try await removal(of: 3, by: alpha)
        #expect(try await answer(rejected, false, by: gamma) == .open)
        #expect(try await answer(rejected, false, by: beta) == .rejected)
        let canceled = try await removal(of: 3, by: alpha)
        #expect(try await answer(canceled, true, by: alpha) == .open)
        #expect(try await answer(canceled, false, by: alpha) == .canceled)
        let expired = try await removal(of: 3, by: alpha)
        #expect(try beta.registry.records.unansweredProposals(of: beta.caller) == 1)
        cluster.fixture.clock.advance(days: Proposal.lifetimeDays)
        for id in [rejected, canceled, expired] {
            #expect(await refusalText { try await answer(id, true, by: beta) }.hasPrefix("proposalClosed"))
        }
        #expect(members.count == 3)
    }

    @Test("A proposed key's token goes only to its author, and works only after the approval")
    func proposedKey() async throws {
        let (draft, request) = (APIKeyDraft(name: "on call", role: .systemAdministrator, ocn: nil), try beta.request)
        let made = try await beta.registry.apiKeys.make(draft, request)
        let (id, token) = (try #require(made.proposal), try #require(made.token?.text))
        #expect(throws: AuthenticationError.unknownToken) { try beta.registry.apiKeys.authenticate(token) }
        let retried = try await gamma.registry.apiKeys.make(draft, request)
        #expect(retried.proposal == id && retried.token == nil)
        let preview = try await alpha.registry.proposals.show(id, to: alpha.caller).record.request.preview
        #expect(
            preview.contains(.init("company", new: "beta"))
                && preview.contains(.init("role", new: "systemAdministrator"))
        )
        #expect(try await answer(id, true, by: gamma) == .done)
        #expect(
            try alpha.registry.records.knownCharter?.company(of: alpha.registry.apiKeys.authenticate(token)) == "beta"
        )
    }

    @Test("A company ends its own credentials at once, and their proposals end with them")
    func stolenKey() async throws {
        let draft = APIKeyDraft(name: "stolen", role: .systemAdministrator, ocn: nil)
        let stolen = try await beta.registry.apiKeys.make(draft, beta.request)
        try await cluster.approve(try #require(stolen.proposal))
        let thief = RegistryFixture.request(
            "theft",
            try beta.registry.apiKeys.authenticate(try #require(stolen.token).text)
        )
        let id = try await proposal { try await beta.registry.policies.set(["pinDays": "3"], thief) }
        _ = try await beta.registry.apiKeys.revoke(stolen.key.record.id, beta.request)
        #expect(
            await refusalText { try await answer(id, true, by: gamma) }.contains("no longer a system administrator")
        )
    }

    @Test("The policy needs a vote from the start, and a company's own credentials need none")
    func scope() async throws {
        _ = try await proposal { try await beta.registry.policies.set(["pinDays": "3"], beta.request) }
        let draft = APIKeyDraft(name: "billing", role: .carrier, ocn: RegistryFixture.telnyx)
        #expect(try await beta.registry.apiKeys.make(draft, beta.request).proposal == nil)
    }

    @Test("A company can't end the keys that it once created for another by ending their maker")
    func inheritedKeys() async throws {
        let maker = String(alpha.token.split(separator: "_")[1])
        let id = try await proposal { try await alpha.registry.apiKeys.revoke(maker, alpha.request) }
        let preview = try await beta.registry.proposals.show(id, to: beta.caller).record.request.preview
        #expect(preview.last?.new?.contains(cluster.fixture.telnyxToken.split(separator: "_")[1]) == true)
        _ = try await alpha.registry.apiKeys.revoke(maker, keepingKeys: true, alpha.request)
        #expect(try alpha.registry.apiKeys.authenticate(cluster.fixture.telnyxToken).ocn == RegistryFixture.telnyx)
    }

    @Test("An account gets the role that the preview showed, even if its company changes it before the approval")
    func pinnedRole() async throws {
        let mail = SharedCluster.mail("clerk@alpha.example")
        var (clerk, move, promotion) = (AccountDraft(), AccountDraft(), AccountDraft())
        (clerk.name, clerk.ocn) = ("Clerk", RegistryFixture.verizon)
        (move.ocn, promotion.role) = (RegistryFixture.telnyx, .ocnManager)
        _ = try await alpha.registry.accounts.make(mail, clerk, alpha.request)
        let id = try await proposal { try await alpha.registry.accounts.change(mail, move, alpha.request) }
        _ = try await alpha.registry.accounts.change(mail, promotion, alpha.request)
        #expect(try await answer(id, true, by: beta) == .done)
        #expect(alpha.registry.records.tables.account(mail)?.record.role == .carrier)
    }

    @Test("A company can't stop an admission by taking the new administrator's address")
    func squatting() async throws {
        let applicant = cluster.applicant("delta")
        let join = applicant.request
        let admission = try await alpha.registry.proposals.admit(
            join,
            fingerprint: join.fingerprint,
            replacing: nil,
            alpha.request
        )
        var draft = AccountDraft()
        (draft.name, draft.role) = ("Squatter", .auditor)
        _ = try await gamma.registry.accounts.make(SharedCluster.mail("ops@delta.example"), draft, gamma.request)
        #expect(try await answer(admission.record.id, true, by: beta) == .approved)
        #expect(try alpha.registry.apiKeys.authenticate(applicant.token).credential.company == "delta")
    }

    @Test("A node with a wrong clock counts no logins and takes no administrator's change")
    func wrongClock() async throws {
        gamma.registers.setTimeCertain(false)
        let login = await refusalText {
            try await gamma.registry.sessions.logIn(.account(beta.mail), password: "wrong", from: RequestOrigin())
        }
        #expect(login == "clockOff")
        let company = MemberCompany(name: "gamma", carriers: [RegistryFixture.defunct])
        #expect(await refusalText { try await gamma.registry.companies.update(company, gamma.request) } == "clockOff")
    }

    @Test("Erasing an account erases it from proposals")
    func erasure() async throws {
        var draft = AccountDraft()
        draft.isDisabled = true
        let id = try await proposal { try await alpha.registry.accounts.change(gamma.mail, draft, alpha.request) }
        #expect(try await answer(id, true, by: beta) == .done)
        _ = try await gamma.registry.erasures.erase(account: gamma.mail, gamma.request)
        let stored = try alpha.registry.proposals.list(for: alpha.caller)
        #expect(!"\(stored)".contains(gamma.mail.text))
    }
}
