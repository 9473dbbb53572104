import Numbering
import Paxos
import Replication
import Wire

/// A member company, with its nodes and the credentials that can act for it.
package struct CompanyOverview: Sendable {
    package let company: MemberCompany
    package let nodes: [Membership.Member]
    /// The working accounts and API keys, named as in a history. `nil` if the reader may not see them.
    package let administrators: [String]?
    package let sealing: SealingState
    package let warnsCarriers: Bool
    /// What ends once every node is upgraded, named as in a history. Only the company's own administrators are told.
    package let endingCredentials: [String]
}

/// Manages the companies that share the cluster. `Admissions` adds all but the first.
package struct Companies: Sendable {
    let records: Records
    let cluster: Cluster
    let apiKeys: APIKeys
    let accounts: Accounts
    let ending: CredentialEnding

    /// Lists the companies from the local replica, sorted by name.
    package func list(for caller: Caller) throws(RequestFailure) -> [CompanyOverview] {
        try refuse(cluster.denial(to: caller))
        guard let charter = records.knownCharter else { return [] }
        return charter.companies.map { overview(of: $0, charter, for: caller) }
    }

    /// Names the company that has all present nodes and administrators, and stores the nodes' keys in the membership.
    /// If the second step fails, repeating the request finishes it.
    package func found(_ company: MemberCompany, _ request: RegistryRequest) async throws(RequestFailure)
        -> CompanyOverview
    {
        try records.authorize(.changeMembership, caller: request.caller, resource: .common)
        try await records.checkCarriers(of: company)
        let isShared = records.status.latest.isShared
        let owners = isShared ? [:] : try owners(of: company.name)
        if try await records.charter() == nil { try await records.startUsing(SharedCredentials.feature) }
        let found: Command<Charter> = records.command(.found(company), request)
        let charter: Charter = try await records.run(found, orPropose: nil, request).record
        await records.adoptCompanyKeys()
        if !isShared { try await cluster.changeMembership(.share(owners), request).check() }
        return overview(of: company, records.knownCharter ?? charter, for: request.caller)
    }

    /// Replaces a company's carriers.
    @discardableResult
    package func update(_ company: MemberCompany, _ request: RegistryRequest) async throws(RequestFailure)
        -> CompanyOverview
    {
        try records.authorize(.changeMembership, caller: request.caller, resource: .common)
        try await records.checkCarriers(of: company)
        let update: Command<Charter> = records.command(.update(company), request)
        let ended: [Proposal.Difference] =
            try await records.charter().map {
                ending.inherited(by: company, under: $0).summary(isDryRun: records.isDryRun)
            } ?? []
        ChangePreview.current?.add(remarksOn: ended)
        let notes: [Proposal.Difference] = ended + records.notes(onUpdating: company)
        let allowed = try await records.approved(update, or: .updateCompany(company), noting: notes, request)
        if !records.isDryRun, try await !records.dryRun([allowed])[0].get().isReplay {
            try await ending.end(inheritedBy: company)
        }
        return overview(of: company, try await records.run(allowed).record, for: request.caller)
    }

    /// Removes a company, after shutting out its administrators and auditors. Unless that is approved, it must have no nodes.
    func remove(_ name: String, _ request: RegistryRequest) async throws(RequestFailure) {
        let remove: Command<Charter> = records.command(.remove(name), request)
        let trial = try await records.dryRun([remove.cleared])[0].get()
        guard !trial.isReplay, let charter = try await records.charter() else { return }
        if case let nodes = nodes(of: name).map(\.node.rawValue), !nodes.isEmpty, !request.isApproved {
            throw .rejected(.membership("\(name) still has nodes: first remove node \(nodes.listed)"))
        }
        let notes: [Proposal.Difference] = notes(onRemoving: name, charter)
        let allowed = try await records.approved(remove, or: .removeCompany(name), noting: notes, request)
        try await ending.end {
            let (keys, people) = credentials(of: name, charter)
            let hooks: [HookRecord] = records.tables.hooks.map(\.record).filter {
                $0.ocn == nil && $0.state != .removed && records.company(of: $0) == name
            }
            return Credentials(keys: keys, accounts: people, hooks: hooks)
        }
        try await records.run(allowed)
    }

    /// Checks that a company could be removed, and returns what would end with it.
    func previewRemoval(of name: String, _ charter: Charter, _ request: RegistryRequest) async throws(RequestFailure)
        -> [Proposal.Difference]
    {
        let remove: Command<Charter> = records.command(.remove(name), request).cleared
        _ = records.isDryRun ? try await records.run(remove) : try await records.dryRun([remove])[0].get()
        let nodes: String = nodes(of: name).map(\.node.rawValue).listed
        let notes: [Proposal.Difference] =
            [.init("nodes that are removed", new: nodes)] + notes(onRemoving: name, charter)
        ChangePreview.current?.add(remarksOn: notes)
        return notes
    }

    func nodes(of name: String) -> [Membership.Member] {
        records.status.latest.members.filter { $0.owner?.company == name }
    }

    private func notes(onRemoving name: String, _ charter: Charter) -> [Proposal.Difference] {
        let (keys, people) = credentials(of: name, charter)
        let owned = records.tables.apiKeys.map(\.record).filter { key in
            key.ocn != nil && key.revokedAt == nil && people.contains { $0.mail == key.owner }
        }
        return [
            .init("administrators and auditors who are shut out", new: "\(keys.count + people.count)"),
            .init("carriers' API keys that end with them", new: owned.isEmpty ? "none" : owned.map(\.id).listed),
        ] + records.notes(onRemoving: name)
    }

    private func owners(of company: String) throws(RequestFailure) -> [NodeID: Membership.Owner] {
        var owners: [NodeID: Membership.Owner] = [:]
        for member in records.roster.members {
            guard let key = records.roster.record(of: member)?.file?.publicKey else {
                let reason = "node \(member.node.rawValue) has not published its key yet: start, promote or remove it"
                throw .rejected(.membership(reason))
            }
            owners[member.node] = Membership.Owner(company: company, key: key)
        }
        return owners
    }

    /// Returns a company's administrators and auditors that can still act.
    private func credentials(of name: String, _ charter: Charter) -> (keys: [APIKeyRecord], people: [AccountRecord]) {
        let isOwn = { (caller: Caller) in caller.role.isForAllCarriers && charter.company(of: caller) == name }
        let tables = records.tables
        let keys = tables.apiKeys.map(\.record).filter { key in
            isOwn(key.caller)
                && tables.knownAPIKey(key.id).flatMap { try? tables.caller(of: $0, at: records.now) } != nil
        }
        return (keys, tables.accounts.staff(of: nil).filter { !$0.isDisabled && isOwn($0.caller) })
    }

    private func overview(of company: MemberCompany, _ charter: Charter, for caller: Caller) -> CompanyOverview {
        let (keys, people) = credentials(of: company.name, charter)
        let administrators = (people.map(\.caller) + keys.map(\.caller)).filter { $0.role == .systemAdministrator }
        let isVoter = records.denial(of: .changeMembership, caller: caller, resource: .common) == nil
        return CompanyOverview(
            company: company,
            nodes: nodes(of: company.name),
            administrators: isVoter ? administrators.map(\.actor) : nil,
            sealing: cluster.sealingState(of: company.name, under: charter),
            warnsCarriers: NoticeSenders(records).warnsCarriers(of: company.name),
            endingCredentials: isVoter && charter.company(of: caller) == company.name
                ? SharedCredentials(records)?.credentials(of: company.name).names ?? [] : []
        )
    }
}

extension ChangePreview {
    fileprivate func add(remarksOn notes: [Proposal.Difference]) {
        add(
            remarks: notes.map {
                let text: String = $0.new ?? ""
                return text.hasSuffix(".") ? text : "The \($0.field): \(text)."
            }
        )
    }
}
