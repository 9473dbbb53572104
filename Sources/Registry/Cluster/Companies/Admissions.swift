import Numbering
import Paxos
import Replication
import Wire

/// Adds a node to a shared cluster, together with its company and administrator if those are new.
///
/// An admission takes several steps and waits for the node to catch up. So it is always a proposal, which any node can
/// continue.
package struct Admissions: Sendable {
    /// How many changes a node may lack when it becomes a voter. It asks for the log in pages of up to half as many.
    private static let smallLag: UInt64 = 32_768

    let records: Records
    let cluster: Cluster
    let apiKeys: APIKeys
    let ending: CredentialEnding

    /// Returns the membership in which the node with this public key waits to become a voter. It takes no caller, because
    /// the joining company must not send its new credentials to another company's node.
    package func membership(awaiting nodeKey: String) throws(RequestFailure) -> Membership {
        let latest = records.status.latest
        if latest.members.contains(where: { !$0.isVoter && $0.owner?.key == nodeKey }) {
            return latest
        }
        let proposals = records.tables.companies.proposals.map(\.record).filter {
            $0.request.arguments["nodeKey"] == nodeKey
        }
        guard let state = proposals.max(by: { $0.createdAt < $1.createdAt })?.state(at: records.now),
            ![.open, .approved, .done].contains(state)
        else { throw .rejected(.notFound) }
        throw .rejected(.proposalClosed(state))
    }

    /// Checks that a request could be admitted now, and returns what that would change.
    func preview(_ join: JoinRequest, replacing replaced: NodeID?, under charter: Charter, _ request: RegistryRequest)
        async throws(RequestFailure) -> [Proposal.Difference]
    {
        let latest = records.status.latest
        let node = try member(join, in: latest).node
        if let replaced, latest.member(replaced) == nil { throw .rejected(Refusal(.notAMember(replaced))) }
        let name = join.company.name
        // The name is probably mistyped, unless the company's administrators came with a restored backup.
        if charter[name] == nil, join.administrator == nil,
            !records.tables.apiKeys.contains(where: { $0.record.company == name && $0.record.revokedAt == nil })
        {
            throw .rejected(.membership("no member is named \(name), and a new company must join with --administrator"))
        }
        try await records.checkCarriers(of: join.company)
        if let obstacle = records.obstacle(toSealingBefore: join, under: charter) {
            throw .rejected(
                .membership("private data must be sealed before another company joins. \(obstacle.dropLast())")
            )
        }
        let admit = ChangeCharter(context: records.context(records.ownRequest), change: .admit(join.company))
        if case .refuse(let refusal) = admit.decide(current: charter, version: 0) { throw .rejected(refusal) }
        var preview: [Proposal.Difference] = [
            .init("fingerprint", new: join.fingerprint),
            .init("company", new: join.company.name + (charter[name] == nil ? " (new)" : " (a member)")),
            .init("node", new: "\(node.rawValue), at \(join.peer) and \(join.api)"),
        ]
        if let member = replaced.flatMap(latest.member) {
            preview.append(.init("node that is removed", new: member.name))
        } else if let number = join.signature?.terms.replaced {
            preview.append(
                .init(
                    "warning",
                    new: "\(name) asked to replace node \(number), but this admission keeps it."
                )
            )
        }
        if !join.company.carriers.isEmpty {
            preview.append(.init("carriers", new: join.company.carriers.listed))
            preview += ending.inherited(by: join.company, under: charter).summary(isDryRun: records.isDryRun)
        }
        guard let administrator = join.administrator else { return preview }
        let trial = await records.dryRun([accountCommand(administrator.account, join, request)])[0]
        if trial.refusal == .addressInUse, let account = records.tables.account(administrator.account.mail)?.record,
            account.isActiveAdministrator,
            charter.company(of: account.caller) == name
        {
            throw .rejected(
                .membership("\(name) has this administrator already, and must join without --administrator")
            )
        }
        _ = try trial.get()
        return preview + [
            .init(
                "new system administrator",
                new: "\(administrator.account.mail.text) and key:\(administrator.apiKey.id)"
            )
        ]
    }

    /// Whether an admission can't go on, because its node has not caught up yet.
    func isWaiting(_ join: JoinRequest) -> Bool {
        let status = records.status
        guard let member = status.latest.members.first(where: { $0.store == join.store }), !member.isVoter else {
            return false
        }
        guard status.workingPeers.contains(member.node), let position = status.peers[member.node]?.askedAfter else {
            return true
        }
        return position + Self.smallLag < status.settledThrough
    }

    /// Takes the next steps of an approved admission, and returns whether the node has become a voter. Unless it
    /// `mayGrow`, a replacement gives its company no further vote.
    func advance(_ join: JoinRequest, replacing replaced: NodeID?, mayGrow: Bool, _ request: RegistryRequest)
        async throws(RequestFailure) -> Bool
    {
        let status = records.status
        guard status.next == nil else { throw .unavailable(.noQuorum) }
        guard let member = status.membership.members.first(where: { $0.store == join.store }) else {
            // The node may have been a voter, and left again before anybody recorded the result.
            let former: [Membership.Member] = cluster.memberships.flatMap(\.members)
            if former.contains(where: { $0.store == join.store && $0.isVoter }) { return true }
            if try await records.isSealed(before: join) { try await add(join, to: status.membership, request) }
            return false
        }
        guard !member.isVoter else { return true }
        guard !isWaiting(join) else { return false }
        let leaving = replaced.flatMap(status.membership.member)?.node
        if !mayGrow, let replaced, status.membership.member(replaced)?.isVoter != true {
            throw .rejected(Refusal(.notAMember(replaced)))
        }
        let result = await cluster.changeMembership(.promote(member.node, replacing: leaving), request)
        // The majority may be back at the next attempt, and the node is a member already.
        if case .failure(.noMajority) = result { throw .unavailable(.noQuorum) }
        try result.check()
        return true
    }

    private func add(
        _ join: JoinRequest,
        to membership: Membership,
        _ request: RegistryRequest
    ) async throws(RequestFailure) {
        let member = try member(join, in: membership)
        let command: Command<Charter> = records.command(.admit(join.company), request)
        _ = try await records.dryRun([command])[0].get()
        try await ending.end(inheritedBy: join.company)
        try await records.run(command)
        if let administrator = join.administrator {
            // A company that opposes the admission must not stop it by taking the address. The API key is enough.
            do throws(RequestFailure) {
                try await records.run(accountCommand(administrator.account, join, request))
            } catch {
                if error.refusal != .addressInUse { throw error }
            }
            var key = administrator.apiKey.record(
                named: "Admission of \(join.company.name)",
                by: request.caller.actor,
                at: records.now,
                node: records.node
            )
            key.company = join.company.name
            try await records.run(apiKeys.writingOnce(key))
        }
        try await cluster.changeMembership(.add(member), request).check()
    }

    /// Returns the node as the next membership would have it.
    private func member(_ join: JoinRequest, in membership: Membership) throws(RequestFailure) -> Membership.Member {
        guard let node = NodeID(checking: UInt64(membership.largestNode.rawValue) + 1) else {
            throw .rejected(Refusal(.tooManyMembers))
        }
        var member = Membership.Member(node: node, store: join.store, peer: join.peer, api: join.api)
        // The first admission is previewed before the members have owners.
        if membership.isShared { member.owner = Membership.Owner(company: join.company.name, key: join.nodeKey) }
        // A node that was removed before it became a voter must not come back through its old admission.
        guard !cluster.memberships.contains(where: { $0.members.contains { $0.store == join.store } }) else {
            let rule = "was admitted before. For another node, run `e164 cluster join` again"
            throw .invalid("request", rule: rule)
        }
        do { _ = try membership.applying(.add(member)) } catch { throw .rejected(Refusal(error)) }
        return member
    }

    private func accountCommand(
        _ account: BootstrapAccount,
        _ join: JoinRequest,
        _ request: RegistryRequest
    ) -> Command<AccountRecord> {
        var record = account.record(at: records.now, node: records.node, requestID: request.id)
        record.company = join.company.name
        record.provenance.actor = request.caller.actor
        return Command(key: RegisterKeys.key(account.mail)) { [record] current, _ in
            guard let current else { return .write(record) }
            return current.password == record.password ? .repeated(current) : .refuse(.addressInUse)
        }
    }
}
