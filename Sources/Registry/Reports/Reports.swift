import Numbering
import Wire

/// Produces number utilization and disconnection reports.
public final class Reports: Sendable {
    let records: Records
    let blocks: Blocks

    init(records: Records, blocks: Blocks) {
        self.records = records
        self.blocks = blocks
    }

    /// Reports utilization by carrier, area code or block. The report examines every relevant number in the local
    /// replica, so a page of area codes can be slow.
    public func utilization(
        _ query: ReportQuery,
        caller: Caller
    ) async -> Answer<Page<UtilizationRow, String>> {
        var query = query
        query.ocn = query.ocn ?? caller.ocn
        if let denial = records.denial(of: .listHoldings, caller: caller, resource: .init(ocn: query.ocn)) {
            return .rejected(denial)
        }
        query.hidden = caller.hiddenCarriers(inListOf: query.ocn)
        query.limit = max(1, min(query.limit, records.limits.reportRows))
        let page: Page<UtilizationRow, String> =
            switch query.grouping {
            case .ocn: await utilizationByOCN(query)
            case .areaCode: await utilizationByAreaCode(query)
            case .block: await utilizationByBlock(query)
            }
        return .done(page, isReplay: false)
    }

    private func utilizationByOCN(_ query: ReportQuery) async -> Page<UtilizationRow, String> {
        let all = query.ocn.map { [$0] } ?? records.tables.ocns.map(\.record.ocn)
        let rest = all.filter { ocn in query.after.map { $0 < ocn.description } ?? true }
        var census = Census(records: records)
        var rows: [UtilizationRow] = []
        for ocn in rest where !query.hidden.contains(ocn) {
            guard rows.count < query.limit else { return page(rows, isLast: false, census) }
            var count = await census.numbers(of: ocn, digits: query.areaCode?.prefix ?? "")
            let capacity =
                if let code = query.areaCode { await census.capacity(of: code, ocn: ocn) } else {
                    await census.blocks.capacity(of: ocn)
                }
            count.utilization.close(capacity: capacity)
            // A country's report leaves out the carriers that have nothing there. One under +1 has always listed them.
            if let area = query.areaCode, query.ocn == nil,
                !records.tables.policy.plan(code: area.countryCode).has(.fccRules),
                count.utilization == Utilization()
            {
                continue
            }
            rows.append(row("\(ocn)", ocn, count))
        }
        return page(rows, isLast: true, census)
    }

    private func utilizationByAreaCode(_ query: ReportQuery) async -> Page<UtilizationRow, String> {
        let all =
            query.areaCode.map { [$0] }
            ?? reportedAreas
        let rest = all.sorted { $0.written < $1.written }.filter { code in query.after.map { $0 < code.written } ?? true
        }
        var census = Census(records: records)
        var rows: [UtilizationRow] = []
        for code in rest.prefix(query.limit) {
            var count: Census.Count
            if let ocn = query.ocn {
                count = await census.numbers(of: ocn, digits: code.prefix)
            } else {
                count = await census.numbers(in: code, besides: query.hidden)
            }
            var capacity = await census.capacity(of: code, ocn: query.ocn)
            for ocn in query.hidden { capacity -= await census.capacity(of: code, ocn: ocn) }
            count.utilization.close(capacity: capacity)
            rows.append(row(code.written, query.ocn, count))
        }
        return page(rows, isLast: rest.count <= query.limit, census)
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
    private func utilizationByBlock(_ query: ReportQuery) async -> Page<UtilizationRow, String> {
        let blocks = await blocks.list(
            BlockQuery(
                ocn: query.ocn,
                areaCode: query.areaCode,
                after: query.after.flatMap { BlockPrefix($0) },
                // Look further ahead, so that other companies' blocks don't leave the page empty.
                limit: query.hidden.isEmpty ? query.limit : records.limits.pageSize
            )
        )
        var census = Census(records: records)
        var rows: [UtilizationRow] = []
        for entry in blocks.items {
            guard let holder = entry.record.holder, !query.hidden.contains(holder) else { continue }
            guard rows.count < query.limit else { return self.page(rows, isLast: false, census) }
            let prefix = entry.record.prefix
            let others = await census.blocks.separateParts(of: prefix)
            var count = await census.numbers(digits: prefix.numbers.commonDigits, in: prefix) { number in
                prefix.contains(number) && !others.contains { $0.contains(number) }
            }
            count.utilization.close(capacity: prefix.size - others.count * 1_000)
            rows.append(row("\(prefix)", holder, count))
        }
        var page = page(rows, isLast: true, census)
        page.next = blocks.next?.description
        return page
    }

    private func row(_ key: String, _ ocn: OCN?, _ count: Census.Count) -> UtilizationRow {
        UtilizationRow(
            key: key,
            ocn: ocn,
            utilization: count.utilization,
            monthlyGrowth: Census.monthly(count.added)
        )
    }

    private func page(
        _ rows: [UtilizationRow],
        isLast: Bool,
        _ census: Census
    ) -> Page<UtilizationRow, String> {
        Page(items: rows, next: isLast ? nil : rows.last?.key, asOf: census.now)
    }
}
