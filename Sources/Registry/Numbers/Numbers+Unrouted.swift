import Numbering
import Wire

/// Finds a carrier's numbers that have no route. A route depends on three records, so no index lists them.
extension Numbers {
    /// Whether the caller's carrier has such a number, as far as a short search can tell.
    package func hasUnrouted(caller: Caller) async -> Bool {
        var query = HoldingsQuery(limit: 1)
        query.lacksRoute = true
        guard let ocn = caller.carrier, let page = try? await list(query, caller: caller) else { return false }
        guard page.items.isEmpty, page.next != nil else { return !page.items.isEmpty }
        // The search ended early, and the latest port-ins are the likeliest.
        let rows = await records.registers.scan(index: RegistryIndex.ports(.gaining, isEnded: true, of: ocn)).first(
            records.limits.pageSize
        )
        return rows.compactMap { RegistryIndex.portNumber(of: $0) }.contains { number in
            records.local(RegisterKeys.key(number), as: NumberRecord.self).map {
                $0.record.ocn == ocn && routes.lacksRoute($0.record)
            } ?? false
        }
    }

    /// Moves a list's cursor past the countries and blocks in which every number of its carrier has a route.
    func skipRouted(after cursor: HoldingsCursor?, _ query: HoldingsQuery, budget: inout Int) async -> HoldingsCursor? {
        guard let ocn = query.ocn, query.text == nil, !query.isDescending else { return cursor }
        let (prefix, defaults) = (
            RegistryIndex.holdings(of: ocn, digits: query.digits ?? ""), records.tables.ocn(ocn)?.record.routing
        )
        var cursor = cursor
        while budget > 1 {
            let after = cursor.map { RegistryIndex.holdings(of: ocn, digits: $0.number.digits + "/") }
            guard
                let next = await records.registers.scan(index: prefix, after: after).first(1).first.flatMap(
                    RegistryIndex.read
                )?.number
            else { break }
            var end: TelephoneNumber?
            if defaults?.standard?.callingCode == next.callingCode, records.tables.policy.planWithKinds(of: next) == nil
            {
                end = next.range(varying: next.digitCount - next.countryCode.count).upperBound
            } else if case let block = routes.route(of: next, record: nil, at: records.now),
                block.blockHolder == ocn && (!block.isPooled || block.lrn != nil)
                    || policy.plan(of: next).has(.coCodes) && defaults?.routingNumber(for: next) != nil
            {
                end = records.tables.block(of: next)?.numbers.upperBound
            }
            guard let end else { break }
            (cursor, budget) = (HoldingsCursor(number: end), budget - 1)
        }
        return cursor
    }
}
