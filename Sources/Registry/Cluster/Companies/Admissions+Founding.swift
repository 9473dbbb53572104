import Numbering
import Paxos
import Replication

/// A cluster with one operator is that operator's company. The first admission writes that down, unless `company add` has.
extension Admissions {
    private static let founderName: String = "founder"

    /// Returns the charter that a request is admitted under, and what founding it adds to the preview. A dry run stores none.
    func found(
        before join: JoinRequest,
        replacing replaced: NodeID?,
        with companies: Companies,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> (Charter?, [Proposal.Difference]) {
        guard join.administrator != nil, join.company.name != Self.founderName else { return (nil, []) }
        let founder: MemberCompany
        if let named = records.knownCharter?.companies.first {
            founder = named
        } else {
            let carriers: [OCN] = await carriersInUse().filter { !join.company.carriers.contains($0) }
            guard carriers.count <= MemberCompany.carrierLimit else { return (nil, []) }
            founder = MemberCompany(name: Self.founderName, carriers: carriers)
        }
        let own: RegistryRequest = records.ownRequest(of: request.caller)
        let trial: Charter = try await records.dryRun([records.command(.found(founder), own).cleared])[0].get().record
        // Founding can't be undone, so a request that would be refused must not cause it.
        _ = try await preview(join, replacing: replaced, under: trial, request)
        let notes: [Proposal.Difference] = [
            .init("founding company", new: "\(founder.name), with all present nodes and administrators"),
            .init("its carriers", new: RecordFact.text(founder.carriers.map(\.description)) ?? "none"),
        ]
        try await records.startUsing(SharedCredentials.feature)
        guard !records.isDryRun else { return (trial, notes) }
        _ = try await companies.found(founder, own)
        return (try await records.charter(), notes)
    }

    /// A carrier that is only in a regulator's list, or holds only blocks, is left for its own company to claim.
    private func carriersInUse() async -> [OCN] {
        let tables: ReferenceData = records.tables
        let known: Set<OCN> = tables.accounts.carriers.union(tables.apiKeys.compactMap(\.record.ocn))
            .union(tables.hooks.compactMap(\.record.ocn))
        let all: [OCN] = tables.ocns.map(\.record.ocn)
        return await records.stored.reading { view in
            all.filter { ocn in
                known.contains(ocn)
                    || [RegistryIndex.holdings(of: ocn, digits: ""), RegistryIndex.customers(of: ocn)]
                        .contains { view.index(prefix: $0, from: $0).row != nil }
            }
        }
    }
}
