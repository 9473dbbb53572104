import Numbering
import Replication

/// Finds administrators' acts in the records' own histories, so that no way of making a change can bypass it.
package struct AdministrationLog: Sendable {
    package struct Findings: Sendable {
        /// Newest first.
        package let acts: [AdministrativeAct]
        /// If the search stopped early, the time up to which acts may be missing.
        package let stoppedAt: Timestamp?
        /// The end of the latest hour that had too many changes of one kind to read, unless an act says so itself.
        package let skippedAt: Timestamp?
    }

    package struct Interventions: Sendable {
        /// The time of each company's latest act.
        package let latest: [String: Timestamp]
        /// Whether the search left changes unread.
        package let isPartial: Bool
    }

    /// How far back the log goes.
    package static let longestDays: Int = 365

    private let records: Records
    private let cluster: Cluster

    init(records: Records, cluster: Cluster) {
        self.records = records
        self.cluster = cluster
    }

    /// Returns the acts that a caller may see, in the hours that a period touches.
    package func acts(in period: ClosedRange<Timestamp>, for caller: Caller) async throws(RequestFailure) -> Findings {
        try refuse(cluster.denial(to: caller))
        var search = ActSearch(records, for: caller)
        await search.run(over: period)
        let acts = (await memberActs(in: period, for: caller) + search.acts).sorted { $0.time > $1.time }
        return Findings(acts: acts, stoppedAt: search.stoppedAt, skippedAt: search.skippedAt)
    }

    /// Returns the other companies whose administrators have acted in place of the caller's carrier or company.
    package func interventions(since start: Timestamp, for caller: Caller) async -> Interventions {
        guard cluster.denial(to: caller) == nil, let charter = records.knownCharter, charter.companies.count > 1,
            let own = charter.company(of: caller).flatMap({ charter[$0] })
        else { return Interventions(latest: [:], isPartial: false) }
        let carriers = Set(caller.carrier.map { [$0] } ?? own.carriers)
        var search = ActSearch(records, for: caller, ignoring: own.name, overriding: carriers)
        await search.run(over: start...Timestamp.latest)
        let times = search.acts.compactMap { act in act.company.map { ($0, act.time) } }
        return Interventions(
            latest: Dictionary(times, uniquingKeysWith: max),
            isPartial: search.stoppedAt != nil || search.skippedAt != nil
        )
    }

    /// Removes the index rows of the hours before the log's longest period.
    package func prune() async {
        let (registers, start) = (records.registers, records.now.adding(days: -Self.longestDays))
        var last: [UInt8]?
        while let first = await registers.scan(index: ActRow.prefix, after: last).first(1).first,
            let series = ActRow(first)?.series
        {
            let place: [UInt8] = ActRow.start(of: series, at: start.adding(milliseconds: -3_600_000))
            for await rows in registers.scan(index: series, after: place).whole {
                guard records.hasRoom, !Task.isCancelled else { return }
                await registers.forgetIndex(rows)
            }
            last = ActRow.end(of: series)
        }
    }

    private func memberActs(in period: ClosedRange<Timestamp>, for caller: Caller) async -> [AdministrativeAct] {
        var acts: [AdministrativeAct] = []
        for epoch in (1...records.status.latest.epoch).reversed() {
            guard let event = await cluster.event(of: epoch), event.author.map({ period.contains($0.time) }) ?? true
            else { continue }
            acts.append(
                AdministrativeAct(
                    entries: [.init(subject: .members(event.summary), changes: [])],
                    provenance: event.author.map { records.visible($0, to: caller, actingOn: [nil]) },
                    company: event.company
                )
            )
        }
        return acts
    }
}
