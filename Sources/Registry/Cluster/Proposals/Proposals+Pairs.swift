import Numbering
import Paxos
import Replication

/// What one of two companies may do alone. Every vote needs both, so either could otherwise trap the other.
extension Proposals {
    /// Removes a company. One of two can leave by itself, together with its nodes.
    package func remove(company name: String, _ request: RegistryRequest) async throws(RequestFailure) {
        try records.authorize(.changeMembership, caller: request.caller, resource: .common)
        guard let charter = try await records.charter(), charter.isPair(with: name, of: request.caller) else {
            return try await companies.remove(name, request)
        }
        let staying: [NodeID] = records.status.latest.members.filter { $0.isVoter && $0.owner?.company != name }.map(
            \.node
        )
        let working: [NodeID] = records.status.workingPeers + [records.registers.node]
        guard 2 * staying.count(where: working.contains) > staying.count else {
            throw .rejected(
                .membership("\(name) can leave only while most of the other company's voting nodes are working")
            )
        }
        let notes: [Proposal.Difference] = try await companies.previewRemoval(of: name, charter, request)
        guard !records.isDryRun else { return }
        // A proposal lets the other company's nodes finish the work, once these are no longer members.
        let change: Proposal.Request = ProposedChange.removeCompany(name).stored(with: notes)
        let id: String = try await records.propose(change, needsMajority: false, under: charter, request).record.id
        let hasLeft: Bool = await records.wait(upTo: records.limits.deactivationStep) {
            if records.knownCharter?[name] != nil || !companies.nodes(of: name).isEmpty { _ = await carryOut(id) }
            return records.knownCharter?[name] == nil && companies.nodes(of: name).isEmpty
        }
        guard hasLeft else { throw .unknown }
    }

    /// Whether an admission only puts a new node in the place of one of the same company.
    func isOwnReplacement(_ join: JoinRequest, of replaced: NodeID?, by caller: Caller, under charter: Charter) -> Bool
    {
        let (name, own) = (join.company.name, companies.nodes(of: join.company.name))
        return charter.isPair(with: name, of: caller) && own.contains { $0.node == replaced }
            && own.allSatisfy(\.isVoter)
            && join.administrator == nil && join.company.carriers.allSatisfy { charter.company(of: $0) == name }
    }
}

extension Records {
    /// Whether one of two companies removes a node of its own, and keeps another voter.
    func isOwnRemoval(_ change: ProposedChange?, by caller: Caller, under charter: Charter) -> Bool {
        guard case .removeNode(let node)? = change, let name = status.latest.member(node)?.owner?.company else {
            return false
        }
        return charter.isPair(with: name, of: caller)
            && status.latest.members.contains { $0.isVoter && $0.node != node && $0.owner?.company == name }
    }
}

extension Charter {
    /// Whether there are two companies, and the caller acts for the one that is named.
    fileprivate func isPair(with name: String, of caller: Caller) -> Bool {
        companies.count == 2 && self[name] != nil && company(of: caller) == name
    }
}
