import Numbering

extension Log {
    package struct Interventions: Sendable {
        /// The time of each company's latest act.
        package var latest: [String: Timestamp] = [:]
        /// Whether the search left changes unread.
        package var isPartial: Bool = false
    }

    /// Returns the other companies whose administrators have acted in place of the caller's carrier or company.
    package func interventions(since start: Timestamp, for caller: Caller) async -> Interventions {
        var found = Interventions()
        guard cluster.denial(to: caller) == nil, let charter = records.knownCharter,
            let own = charter.company(of: caller).flatMap({ charter[$0] })
        else { return found }
        let (carriers, budget) = (caller.carrier.map { [$0] } ?? own.carriers, records.limits.administrationBudget)
        // An author may since have become a carrier's clerk.
        let staff: [Caller] =
            records.tables.apiKeys.map(\.record.caller).filter(\.role.isForAllCarriers)
            + records.tables.accounts.all(in: .staff(nil)).map(\.record.caller)
        for case (let company?, let authors) in Dictionary(grouping: staff, by: charter.company(of:))
        where company != own.name {
            // Each has a budget, so that what a company does for itself can't hide what it does to another's carriers.
            for holders in [carriers.map(\.packed), [0]] {
                let streams = LogStreams(holders, authors.map(\.actor), ofAdministrators: true, since: start, caller)
                let places = await records.registers.reading {
                    streams.places(after: LogPosition(.latest), count: budget + 1, in: $0)
                }
                if let time = await latestAct(among: places.prefix(budget), of: company, on: carriers, for: caller) {
                    found.latest[company] = max(time, found.latest[company] ?? .epoch)
                } else if places.count > budget {
                    found.isPartial = true
                }
            }
        }
        return found
    }

    private func latestAct(
        among places: ArraySlice<LogStreams.Place>,
        of company: String,
        on carriers: [OCN],
        for reader: Caller
    ) async -> Timestamp? {
        // A job rejects the rows that would need another company's vote.
        for (position, _) in places where position.version > 0 {
            for key in keys(at: position) {
                guard let act = await acts(for: reader).act(key, version: position.version) else { continue }
                if act.entry.company == company, act.overridden.contains(where: carriers.contains) {
                    return position.time
                }
            }
        }
        return nil
    }
}
