import Numbering
import Paxos
import Replication
import Wire

/// A company without a working node can't vote, because it must not send a credential to another company's node. Its CA's
/// signature on a join request speaks for it instead, but only for that node.
extension Admissions {
    /// What the signature on a member company's request counts for.
    enum Weight: Equatable {
        case nothing(reason: String)
        case vote
        /// The company has had no node since a restore. A majority may not exist until it is back.
        case admission

        var difference: Proposal.Difference {
            let text =
                switch self {
                case .nothing(let reason): "doesn't count, because \(reason)"
                case .vote: "counts as its approval"
                case .admission: "is enough for its first node since the restore"
                }
            return Proposal.Difference("company's signature", new: text)
        }
    }

    /// Returns `nil` for a company that is new, or that can vote at a node of its own.
    func weight(of join: JoinRequest, replacing replaced: NodeID?, in clusterID: String?, under charter: Charter)
        async throws(RequestFailure) -> Weight?
    {
        let (name, status) = (join.company.name, records.status)
        let nodes = status.latest.members.filter { $0.owner?.company == name }
        let working = status.workingPeers + [status.node]
        guard let company = charter[name], !nodes.contains(where: { $0.isVoter && working.contains($0.node) }) else {
            return nil
        }
        if let flaw = try await flaw(inSignatureOf: join, in: clusterID) { return .nothing(reason: flaw) }
        guard join.administrator == nil, join.company.carriers.allSatisfy(company.carriers.contains) else {
            return .nothing(reason: "the request adds an administrator or a carrier")
        }
        // The member that admits the node chooses which one it replaces, and can make a working one look down.
        if let number = replaced?.rawValue, join.signature?.terms.replaced != Int(number) {
            return .nothing(reason: "the company didn't join with --replace \(number)")
        }
        guard replaced == nil || nodes.contains(where: { $0.node == replaced }) else {
            return .nothing(reason: "another company's node is removed")
        }
        guard nodes.isEmpty else { return .vote }
        return try await wasAdmitted(name, through: status.latest.epoch) ? .vote : .admission
    }

    private func flaw(inSignatureOf join: JoinRequest, in clusterID: String?) async throws(RequestFailure) -> String? {
        guard let signature = join.signature else { return "the request is not signed with the company's ca.key" }
        let key = RegisterKeys.key(authoritiesOf: join.company.name)
        guard case .unchanged(let found) = await records.registers.read(key, timeout: records.limits.commandTimeout)
        else { throw .unavailable(.noQuorum) }
        let authorities = CompanyAuthorities(content: found?.version.content)
        guard authorities.haveSigned(join.statement(signature.terms), signature: signature.bytes) else {
            return "it is not from a CA that the company's nodes have published"
        }
        // Members keep the requests of drills, and those from before a restore.
        guard signature.terms.cluster == clusterID else { return "it was made for another cluster" }
        guard records.now < signature.terms.time.adding(days: Proposal.lifetimeDays) else {
            return "it is too old. The company must run `e164 cluster join` again"
        }
        return nil
    }

    /// Whether a company has ever had a node in this cluster, or is about to get one.
    private func wasAdmitted(_ name: String, through epoch: UInt32) async throws(RequestFailure) -> Bool {
        let memberships = cluster.memberships
        // An operator can make its own node lag. The first epoch's nodes are the previous voters of the second.
        guard memberships.count + 1 >= Int(epoch), await cluster.isLatest(epoch) else { throw .unavailable(.noQuorum) }
        if memberships.flatMap(\.everybody).contains(where: { $0.owner?.company == name }) { return true }
        return records.tables.companies.proposals.map(\.record).contains {
            $0.state == .approved && $0.request.action == "admit" && $0.request.arguments["company"] == name
        }
    }
}
