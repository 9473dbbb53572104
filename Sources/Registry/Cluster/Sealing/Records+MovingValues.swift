import Numbering

/// What happens to private values that go to another carrier or company.
extension Records {
    /// Whether a carrier's company has a key, which this node need not have.
    func hasCompanyKey(_ carrier: OCN?) -> Bool {
        tables.companies.keys.map { $0.isListed(carrier) && $0.holder(of: carrier) != nil } ?? false
    }

    /// Returns the records from which to read values that a carrier is to get. Unless it has a company key, they are not
    /// opened, because they would then be stored in plain text on other companies' disks.
    func source(ofValuesFor carrier: OCN?) -> Records {
        keyring.keys.isEmpty || !tables.companies.isShared || hasCompanyKey(carrier)
            ? self : Records(forDryRunsOf: self, opensValues: false)
    }

    /// Whether a merger's conflict would tell every company which sealed references equal plain ones. A carrier
    /// with a key can have plain ones too, from before it had the key.
    func confirmsGuess(_ conflict: MergerConflict, in scope: MergerScope) -> Bool {
        conflict.kind == .duplicateReference
            && [scope.source, scope.target].contains { tables.companies.keys?.holder(of: $0) != nil }
    }

    /// Returns `nil` if the carrier's data is not sealed, or stays with its company.
    func fate(ofPrivateDataOf carrier: OCN, at company: String?) -> MergerConflict.Kind? {
        guard let keys = tables.companies.keys, let former = keys.holder(of: carrier), former.company != company else {
            return nil
        }
        return company.flatMap(keys.holder(named:)) == nil ? .privateDataStays : .privateDataMoves
    }

    /// Adds a warning to the preview in progress, and returns it for a proposal.
    func notes(onPrivateData warning: String?) -> [Proposal.Difference] {
        guard let warning else { return [] }
        ChangePreview.current?.add(remarks: [warning])
        return [.init("private data", new: warning)]
    }

    func notes(onUpdating company: MemberCompany) -> [Proposal.Difference] {
        guard tables.companies.keys?.holder(named: company.name) != nil,
            let former = knownCharter?[company.name]?.carriers
        else { return [] }
        let lost = RecordFact.text(former.filter { !company.carriers.contains($0) }.map(\.description)).map {
            """
            The private data of \($0) stays readable only at the nodes of \(company.name). They hand it over once a company \
            with a key lists the carrier. While no member lists it, every company administers it and can read that data there.
            """
        }
        let gained = RecordFact.text(company.carriers.filter { !former.contains($0) }.map(\.description)).map {
            """
            New private data of \($0) is sealed for \(company.name), which also gets what another company has sealed, while \
            one of that company's nodes runs.
            """
        }
        return notes(onPrivateData: lost) + notes(onPrivateData: gained)
    }

    func notes(onRemoving company: String) -> [Proposal.Difference] {
        notes(
            onPrivateData: tables.companies.keys?.holder(named: company).map { _ in
                """
                Private data that \(company) has not handed over can be read only with its company.key, so a buyer must get that \
                file.
                """
            }
        )
    }
}
