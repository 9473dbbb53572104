import Numbering
import Replication
import Wire

extension Records {
    /// The company that runs this node, or `nil` unless the cluster is shared.
    package var nodeCompany: String? { status.latest.member(registers.node)?.owner?.company }

    /// Completes "If this account exists", because a stranger is not told whose account it is.
    package var resetCondition: String {
        nodeCompany.map { " and belongs to no member company other than \($0)" } ?? ""
    }

    /// The charter as far as this node knows it, for pages.
    package var knownCharter: Charter? { tables.companies.charter?.record }

    var isShared: Bool { tables.companies.isShared || status.latest.isShared }

    /// One operator has sealed values only after restoring a shared cluster's backup.
    var mayHaveSealedValues: Bool { tables.companies.isShared || !restores.sources.isEmpty }

    /// Reads the charter from a quorum, because an operator can make its own node lag.
    func charter() async throws(RequestFailure) -> Charter? {
        guard let entry = try await latest(RegisterKeys.charter, as: Charter.self) else { return nil }
        take(entry)
        return entry.record
    }

    /// Returns an administrator or auditor with its company's boundary, as far as this node knows it.
    package func bounded(_ caller: Caller) -> Caller {
        guard tables.companies.isShared, caller.role.isForAllCarriers,
            let boundary = tables.companies.boundary(of: caller.credential.company)
        else { return caller }
        var caller = caller
        caller.boundary = boundary
        return caller
    }

    /// Like `bounded`, before a change. A quorum confirms the boundary, because an operator can make its own node lag.
    package func confirmingBoundary(of caller: Caller) async -> Caller {
        await withConfirmedBoundary(caller) ?? bounded(caller)
    }

    /// Returns `nil` if no quorum answers.
    func withConfirmedBoundary(_ caller: Caller) async -> Caller? {
        guard caller.role.isForAllCarriers, isShared else { return caller }
        guard status.isQuorumReachable else { return nil }
        if await ask(for: [RegisterKeys.charter], isUrgent: true) != nil {
            return nil
        }
        return bounded(caller)
    }

    /// Unlike `Caller.isBarred`, this leaves out the accounts of a company that has left, which somebody must be able to erase.
    func isOtherMembers(_ account: AccountRecord, than caller: Caller) -> Bool {
        caller.enforcedBoundary?.otherCompany(of: account.caller).flatMap { knownCharter?[$0] } != nil
    }

    func custody() async throws(RequestFailure) -> Custody {
        Custody(charter: try await charter(), nodeCompany: nodeCompany)
    }

    /// A mistyped OCN would leave the real carrier unprotected. Carriers are never deleted, so the answer stays true.
    func checkCarriers(of company: MemberCompany) async throws(RequestFailure) {
        let unknown = company.carriers.filter { tables.ocn($0) == nil }
        await ask(for: Set(unknown.map { RegisterKeys.key($0) }), isUrgent: true)
        if let carrier = unknown.first(where: { tables.ocn($0) == nil }) { throw .rejected(.ocnUnknown(carrier)) }
    }

    /// Returns the company of a change's author, as far as this node knows it.
    func company(ofAuthor provenance: Provenance) -> String? {
        author(named: provenance.actor).flatMap { knownCharter?.company(of: $0) }
    }
}
