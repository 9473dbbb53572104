import Numbering
import Replication
import Wire

/// Produces number utilization and disconnection reports.
public struct Reports: Sendable {
    typealias Report = Page<UtilizationRow, String>

    let records: Records
    let blocks: Blocks
    package let counts: KeptCounts

    /// Reports utilization by carrier, area code or block, exactly as the local replica has it.
    package func utilization(
        _ query: ReportQuery,
        caller: Caller
    ) async throws(RequestFailure) -> Page<UtilizationRow, String> {
        var query = query
        query.ocn = query.ocn ?? caller.ocn
        try records.authorize(.listHoldings, caller: caller, resource: .init(ocn: query.ocn))
        query.hidden = caller.hiddenCarriers(inListOf: query.ocn)
        query.limit = max(1, min(query.limit, records.limits.reportRows))
        return try await requesting {
            switch query.grouping {
            case .ocn: try await utilizationByOCN(query)
            case .areaCode: try await utilizationByAreaCode(query)
            case .block: try await utilizationByBlock(query)
            }
        }
    }

    private func utilizationByOCN(_ query: ReportQuery) async throws -> Report {
        let all = query.ocn.map { [$0] } ?? records.tables.ocns.map(\.record.ocn)
        let rest = all.filter { ocn in query.after.map { $0 < ocn.description } ?? true && !query.hidden.contains(ocn) }
        // A country's report leaves out the carriers that have nothing there. One under +1 has always listed them.
        let listsAll =
            query.ocn != nil
            || query.areaCode.map { records.tables.policy.plan(code: $0.countryCode).has(.fccRules) } ?? true
        let ranges = Census.ranges(startingWith: query.areaCode?.prefix ?? "")
        return try await report(on: ranges, of: query.ocn, query) { survey in
            let counts = survey.byCarrier(in: ranges, only: query.ocn)
            let capacities = survey.holders.capacities(in: query.areaCode)
            var rows: [UtilizationRow] = []
            for ocn in rest {
                guard rows.count < query.limit else { return (rows, rows.last?.key) }
                let row = UtilizationRow("\(ocn)", ocn, counts[ocn] ?? .init(), capacity: capacities[ocn] ?? 0)
                if listsAll || row.utilization != Utilization() { rows.append(row) }
            }
            return (rows, nil)
        }
    }

    private func utilizationByAreaCode(_ query: ReportQuery) async throws -> Report {
        let all = (query.areaCode.map { [$0] } ?? reportedAreas).map { (code: $0, key: $0.written) }
        let rest = all.filter { area in query.after.map { $0 < area.key } ?? true }.sorted { $0.key < $1.key }
        let areas = rest.prefix(query.limit).map { ($0.code, $0.key, Census.ranges(startingWith: $0.code.prefix)) }
        return try await report(on: areas.flatMap(\.2), of: query.ocn, query) { survey in
            let rows = areas.map { code, key, ranges in
                let count =
                    query.ocn.map { survey.byCarrier(in: ranges, only: $0)[$0] ?? .init() }
                    ?? survey.all(in: ranges, besides: query.hidden)
                let capacities = survey.holders.capacities(in: code).filter {
                    $0.key == query.ocn ?? $0.key && !query.hidden.contains($0.key)
                }
                return UtilizationRow(key, query.ocn, count, capacity: capacities.values.reduce(0, +))
            }
            return (rows, rest.count <= query.limit ? nil : rows.last?.key)
        }
    }

    /// The recorded area codes of the countries with a plan. Where an area code can have one digit, other held blocks
    /// and an open pool are reported by first digit.
    private var reportedAreas: [AreaCode] {
        let recorded = Dictionary(grouping: records.tables.areaCodes.map(\.record.areaCode), by: \.countryCode)
        return records.tables.policy.numbering.plans.flatMap { plan in
            let digits = (plan.trunkPrefix == "0" ? 1 : 0)...9
            let areas = digits.compactMap { AreaCode(countryCode: plan.code, digits: "\($0)") }.filter(\.isWellFormed)
            let others = areas.filter { area in
                plan.hasOpenPool
                    || records.tables.blocks.ranges(startingWith: area.prefix).contains {
                        $0.block.holder != nil && records.tables.areaCode(of: $0.numbers.lowerBound) == nil
                    }
            }
            return Set((recorded[plan.code] ?? []) + others)
        }
    }

    /// Reports on each held block, counting all of its numbers regardless of their current carrier.
    private func utilizationByBlock(_ query: ReportQuery) async throws -> Report {
        let page = await blocks.list(
            BlockQuery(
                ocn: query.ocn,
                areaCode: query.areaCode,
                after: query.after.flatMap { BlockPrefix($0) },
                // Look further ahead, so that other companies' blocks don't leave the page empty.
                limit: query.hidden.isEmpty ? query.limit : records.limits.pageSize
            )
        )
        let held = page.items.compactMap { entry in
            entry.record.holder.flatMap { query.hidden.contains($0) ? nil : (block: entry.record.prefix, holder: $0) }
        }
        let listed = held.prefix(query.limit)
        let next = (held.count > query.limit ? listed.last?.block : page.next)?.description
        return try await report(on: listed.map(\.block.numbers.values), of: nil, query) { survey in
            let rows = listed.map { block, holder in
                let others = survey.holders.separateParts(of: block)
                let count = survey.all(in: [block.numbers.values], outside: others)
                return UtilizationRow("\(block)", holder, count, capacity: block.size - others.count * 1_000)
            }
            return (rows, next)
        }
    }

    func report(
        on ranges: [ClosedRange<UInt64>],
        of carrier: OCN?,
        _ query: ReportQuery,
        rows: @escaping @Sendable (UtilizationSurvey) -> (rows: [UtilizationRow], next: String?)
    ) async throws -> Report {
        // An impatient request counts for a few tenths of a second.
        let budget = query.isImpatient ? 30 * records.limits.examinedRows : .max
        let holders = await BlockHolders(records, in: ranges)
        let exact = try? await counts.census(of: ranges, carrier: carrier, holders: holders, budget: budget)
        guard let census = exact ?? (query.isImpatient ? counts.lastCensus : nil) else { throw ScanStop() }
        let survey = UtilizationSurvey(census: census, holders: holders)
        let (items, next) = await records.stored.reading { _ in rows(survey) }
        return Page(items: items, next: next, asOf: census.now)
    }
}
