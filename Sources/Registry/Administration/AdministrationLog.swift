import Numbering
import Replication

/// Finds administrators' acts in the records' own histories, so that nothing can be changed without appearing.
package struct AdministrationLog: Sendable {
    package struct Findings: Sendable {
        /// Newest first.
        package let acts: [AdministrativeAct]
        /// If the search stopped early, the time up to which acts may be missing.
        package let stoppedAt: Timestamp?
        /// Whether this node is still indexing what an earlier release wrote.
        package let isIndexing: Bool
    }

    /// How far back the log goes.
    package static let longestDays: Int = 365

    package let backfill: ActBackfill
    private let records: Records
    private let cluster: Cluster

    init(records: Records, cluster: Cluster) {
        self.records = records
        self.cluster = cluster
        backfill = ActBackfill(records: records)
    }

    /// Returns the acts that a caller may see, in the hours that a period touches.
    package func acts(in period: ClosedRange<Timestamp>, for caller: Caller) async -> Answer<Findings> {
        if let denial = cluster.denial(to: caller) { return .rejected(denial) }
        let isIndexing = backfill.isBehind
        var search = ActSearch(records, for: caller)
        await search.run(over: period)
        let acts = (await memberActs(in: period, for: caller) + search.acts).sorted { $0.time > $1.time }
        return .done(Findings(acts: acts, stoppedAt: search.stoppedAt, isIndexing: isIndexing), isReplay: false)
    }

    /// Returns the other companies whose administrators have acted in place of the caller's carrier or company, with the
    /// time of each one's latest act.
    package func interventions(since start: Timestamp, for caller: Caller) async -> [String: Timestamp] {
        guard cluster.denial(to: caller) == nil, let charter = records.knownCharter, charter.companies.count > 1,
            let own = charter.company(of: caller).flatMap({ charter[$0] })
        else { return [:] }
        let carriers = Set(caller.carrier.map { [$0] } ?? own.carriers)
        var search = ActSearch(records, for: caller) {
            $0.company != own.name && !carriers.isDisjoint(with: $0.overridden)
        }
        await search.run(over: start...Timestamp.latest)
        return Dictionary(search.acts.compactMap { act in act.company.map { ($0, act.time) } }, uniquingKeysWith: max)
    }

    private func memberActs(in period: ClosedRange<Timestamp>, for caller: Caller) async -> [AdministrativeAct] {
        var acts: [AdministrativeAct] = []
        for epoch in (1...records.status.latest.epoch).reversed() {
            guard let event = await cluster.event(of: epoch), event.author.map({ period.contains($0.time) }) ?? true
            else { continue }
            acts.append(
                AdministrativeAct(
                    entries: [.init(subject: .members(event.summary), changes: [])],
                    provenance: event.author.map { records.visible($0, to: caller) },
                    company: event.company
                )
            )
        }
        return acts
    }
}
