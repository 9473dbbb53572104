import Numbering
import Paxos
import Replication
import Wire

/// Makes the changes that were approved.
///
/// A change is made with the ID of the request that proposed it. So if two nodes make it at once, or one crashes before it
/// records the result, the second attempt is a retry and writes nothing. A membership has no request IDs, but node IDs are
/// never reused, so its changes can't take effect twice either.
extension Proposals {
    package var progress: BackgroundTask {
        BackgroundTask(
            "proposals",
            on: records,
            .init(every: .seconds(1), needsClock: false),
            list: .keys { [records] in
                records.tables.companies.proposals.filter { $0.record.state == .approved }
                    .compactMap { RegisterKeys.key(proposal: $0.record.id) }.sorted()
            },
            due: { [admissions] item in
                guard let proposal = item.record(as: Proposal.self), proposal.state == .approved else { return nil }
                if case .admit(let join, _)? = try? ProposedChange(proposal.request), admissions.isWaiting(join) {
                    return nil
                }
                return Due(since: proposal.updatedAt, by: .owner(proposal.provenance.node, runsBatches: false))
            },
            step: { [self] item in
                guard let id = item.record(as: Proposal.self)?.id else { return nil }
                return await carryOut(id)
            }
        )
    }

    func carryOut(_ id: String) async -> Setback? {
        await .of {
            guard let key = RegisterKeys.key(proposal: id),
                let proposal = try await records.read(key, as: Proposal.self),
                proposal.state == .approved, let charter = try await records.charter()
            else { return }
            let epoch = records.status.epoch
            var failure: String?
            do throws(RequestFailure) {
                if let act = try RefereedAct(proposal.request) {
                    try await referee.make(act, request(of: proposal))
                } else {
                    let hasMajority: Bool = proposal.approvals.count >= charter.majority
                    guard try await make(ProposedChange(proposal.request), hasMajority, request(of: proposal)) else {
                        return
                    }
                }
            } catch {
                guard case .rejected(let refusal) = error, !Setback(error).isTemporary else {
                    throw error
                }
                // The company that a change is aimed at must not be able to make it fail with a flood of its own changes.
                if case .tooManyChanges = refusal { throw RequestFailure.unknown }
                // The refusal may rest on an old membership, such as the one before another node made this very change.
                guard await companies.cluster.isLatest(epoch) else { throw RequestFailure.unknown }
                failure = refusal.reason
                if proposal.request.action == "admit" { failure? += " A company or administrator that it added stays." }
            }
            let finish = ChangeProposal(
                context: records.context(records.ownRequest),
                change: .finish(failure: failure),
                charter: charter
            )
            try await records.run(key, finish.decide)
        }
    }

    /// The author's credential was checked at the approval. By now, the change itself may have ended it.
    private func request(of proposal: Proposal) async throws(RequestFailure) -> RegistryRequest {
        let named = Caller(role: .systemAdministrator, actor: proposal.author)
        _ = await records.present(named)
        var author = records.author(named: proposal.author) ?? named
        author.credential.company = proposal.company
        return RegistryRequest(id: proposal.requestID, caller: author).approved
    }

    /// Returns whether the change is complete.
    private func make(_ change: ProposedChange, _ hasMajority: Bool, _ request: RegistryRequest)
        async throws(RequestFailure) -> Bool
    {
        let (cluster, apiKeys, accounts) = (companies.cluster, companies.apiKeys, companies.accounts)
        switch change {
        case .admit(let join, let replaced):
            return try await admissions.advance(join, replacing: replaced, mayGrow: hasMajority, request)
        case .promote(let node, let replaced):
            let result = await cluster.changeMembership(.promote(node, replacing: replaced), request)
            let latest = records.status.latest
            if latest.member(node)?.isVoter != true || replaced.flatMap(latest.member) != nil { try result.check() }
        case .removeNode(let node):
            let result = await cluster.changeMembership(.remove(node), request)
            // A node that lags may not have heard of the member yet.
            if node > records.status.latest.largestNode { throw .unavailable(.noQuorum) }
            if records.status.latest.member(node) != nil { try result.check() }
        case .updateCompany(let company): try await companies.update(company, request)
        case .removeCompany(let name):
            if try await records.charter()?[name] != nil { try await companies.remove(name, request) }
            // A company that leaves takes its nodes along. Those that are down go first, so that a majority remains, and
            // this one last, so that it can do the work.
            let nodes: [NodeID] = companies.nodes(of: name).map(\.node)
            let peers: [NodeID] = nodes.filter { $0 != records.registers.node }
            let down: NodeID? = peers.first { !records.status.writingPeers.contains($0) }
            guard let node = down ?? peers.first ?? nodes.first else { break }
            let result = await cluster.changeMembership(.remove(node), request)
            if case .failure = result { throw .unavailable(.noQuorum) }
            return false
        case .addKey(let key, let draft): try await records.run(apiKeys.adding(key, draft, request))
        case .updateKey(let id, let name, let scopes, let expiresAt):
            try await apiKeys.change(id, name: name, scopes: scopes, expiresAt: expiresAt, request)
        case .revokeKey(let id, let keepingKeys):
            try await apiKeys.revoke(id, keepingKeys: keepingKeys, request)
        case .recoverAccess(let key, let company, let node):
            try await records.run(apiKeys.recovering(key, for: company, at: node))
        case .addAccount(let mail, let draft): try await accounts.make(mail, draft, request)
        case .updateAccount(let mail, let draft): try await accounts.change(mail, draft, request)
        case .removePasskeys(let mail): try await accounts.removePasskeys(of: mail, request)
        case .removeIdentity(let mail): try await accounts.forgetIdentity(of: mail, request)
        case .updateIdentityProvider(let ocn, let edit): try await identityProviders.run(ocn, edit, request)
        case .updatePolicy(let changes): _ = try await policies.set(changes, request)
        case .merge(let scope): try await mergers.start(scope, request)
        }
        return true
    }
}

extension Refusal {
    fileprivate var reason: String {
        switch self {
        case .field(let error): "The \(error.field) \(error.rule)."
        case .membership(let reason): "The membership can't change: \(reason)."
        case .notFound: "What it was to change no longer exists."
        case .addressInUse: "The email address already has an account."
        case .locked(let locks), .portLocked(let locks): "The number is locked by \(locks.names.listed)."
        case .portPending, .portOrdered: "The number has a pending port."
        case .portTooLate: "The time for it has passed."
        case .state(let state): "The number is \(state.rawValue)."
        case .revoked: "The API key was already revoked."
        default: "The change was refused (\(code))."
        }
    }
}
