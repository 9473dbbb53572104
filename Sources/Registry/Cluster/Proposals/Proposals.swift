import Numbering
import Paxos
import Replication
import Wire

/// Lists and answers the proposals of a shared cluster. `Records.approved` stores them.
package struct Proposals: Sendable {
    let records: Records
    let admissions: Admissions
    let companies: Companies
    let identityProviders: IdentityProviders
    let policies: Policies
    let mergers: Mergers
    let referee: Referee

    /// Lists the proposals in the local replica, newest first.
    package func list(for caller: Caller) throws(RequestFailure) -> [Versioned<Proposal>] {
        try refuse(denial(of: caller))
        return records.tables.companies.proposals.sorted {
            ($1.record.createdAt, $0.record.id) < ($0.record.createdAt, $1.record.id)
        }
    }

    package func show(_ id: String, to caller: Caller) async throws(RequestFailure) -> Versioned<Proposal> {
        try refuse(denial(of: caller))
        guard let key = RegisterKeys.key(proposal: id.lowercased()) else { throw .rejected(.notFound) }
        return try await records.existing(key)
    }

    /// Proposes to admit a node. If the same request is being decided already, returns that proposal. Its signature counts
    /// only if it names `clusterID`.
    package func admit(
        _ join: JoinRequest,
        fingerprint: String,
        replacing replaced: NodeID?,
        in clusterID: String? = nil,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> Versioned<Proposal> {
        try refuse(denial(of: request.caller))
        guard join.hasFingerprint(fingerprint) else {
            let rule = "doesn't match the request. Check it with the joining company, or ask for the file again"
            throw .invalid("fingerprint", value: fingerprint, rule: rule)
        }
        var founding: [Proposal.Difference] = []
        var known: Charter? = try await records.charter()
        if known == nil || !records.status.latest.isShared {
            (known, founding) = try await admissions.found(before: join, replacing: replaced, with: companies, request)
        }
        guard let charter = known else { throw .rejected(Refusal(.notShared)) }
        let change = ProposedChange.admit(join, replacing: replaced)
        let asked = change.stored(with: [])
        let same = records.tables.companies.proposals.filter {
            $0.record.request.arguments == asked.arguments
                && [.open, .approved, .done].contains($0.record.state(at: records.now))
        }
        let needsMajority: Bool =
            charter.majority > 1 && !isOwnReplacement(join, of: replaced, by: request.caller, under: charter)
        let weight =
            needsMajority
            ? try await admissions.weight(of: join, replacing: replaced, in: clusterID, under: charter) : nil
        // An open proposal waits for a majority, which a request that has been signed since may not need.
        let earlier =
            same.first { $0.record.state != .open } ?? (needsMajority && weight != .admission ? same.first : nil)
        if let earlier {
            let counted = try await counting(weight, of: join, in: earlier)
            return Versioned(counted.record, version: counted.version, isReplay: true)
        }
        let preview = try await founding + admissions.preview(join, replacing: replaced, under: charter, request)
        let proposal = try await records.propose(
            change.stored(with: preview + (weight.map { [$0.difference] } ?? [])),
            needsMajority: needsMajority && weight != .admission,
            under: charter,
            request
        )
        let counted = try await counting(weight, of: join, in: carryingOut(proposal))
        return Versioned(counted.record, version: counted.version)
    }

    /// Adds the approval that a request's signature stands for, unless its company has answered.
    private func counting(_ weight: Admissions.Weight?, of join: JoinRequest, in proposal: Versioned<Proposal>)
        async throws(RequestFailure) -> Versioned<Proposal>
    {
        let (record, company) = (proposal.record, join.company.name)
        guard weight == .vote, record.state == .open, !records.isDryRun,
            !(record.approvals + record.rejections).contains(company)
        else { return proposal }
        let request = RegistryRequest(id: records.identifiers.requestID(), caller: APIKeys.authorityHolder(of: company))
        return try await answer(record.id, approves: true, request)
    }

    /// Gives the answer of the caller's company, and makes the change if that completes a majority.
    package func answer(_ id: String, approves: Bool, _ request: RegistryRequest) async throws(RequestFailure)
        -> Versioned<Proposal>
    {
        let proposal = try await show(id, to: request.caller).record
        guard let key = RegisterKeys.key(proposal: proposal.id), let charter = try await records.charter() else {
            throw .rejected(.notFound)
        }
        // A thief's proposals must end with the stolen credential.
        let author = await records.present(Caller(role: .systemAdministrator, actor: proposal.author))
        let isBacked =
            author?.role == .systemAdministrator && proposal.author != MailAddress.erased.text
            && charter[proposal.company] != nil
        let rule = "can't be approved, because its author is no longer a system administrator of a member company"
        let change = ChangeProposal(
            context: records.context(request),
            change: approves ? .approve : .reject,
            charter: charter
        )
        let refusal: Refusal? =
            approves && !isBacked ? .field(FieldError(field: "proposal", value: proposal.id, rule: rule)) : nil
        return await carryingOut(try await records.run(key, unless: refusal, change.decide))
    }

    /// Calls `handler` when this node learns of a new proposal that waits for answers.
    package func observeNew(_ handler: @escaping @Sendable (Proposal) -> Void) {
        records.registers.observe(kinds: [RegisterKind.proposal.letter]) { _, accepted in
            guard accepted.version.number == 1, let proposal = Proposal(content: accepted.version.content),
                proposal.state == .open
            else { return }
            handler(proposal)
        }
    }

    /// Returns a proposal after a first attempt at its change. The background task repeats an attempt that fails.
    private func carryingOut(_ proposal: Versioned<Proposal>) async -> Versioned<Proposal> {
        guard proposal.record.state == .approved, !records.isDryRun else { return proposal }
        _ = await carryOut(proposal.record.id)
        var latest = records.tables.companies.proposal(proposal.record.id) ?? proposal
        latest.isReplay = proposal.isReplay
        return latest
    }

    private func denial(of caller: Caller) -> Refusal? {
        records.denial(of: .changeMembership, caller: caller, resource: .common)
    }
}
