import Numbering

extension Blocks {
    /// Counts the blocks that `list` returns for a query, on all pages together.
    public func count(_ query: BlockQuery) async -> ListTotal {
        let digits = query.digits
        let wider = reaching(into: query).count { query.ocn == nil || show($0)?.record.holder == query.ocn }
        guard let ocn = query.ocn else {
            // There is no index of all blocks, and records take longer to read than index rows.
            let limit = records.limits.examinedRows / 10
            let found = await recorded(startingWith: digits, after: nil, limit: limit)
            return ListTotal(count: found.count + wider, isExact: found.count < limit)
        }
        let prefix = RegistryIndex.blocks(of: ocn, prefix: digits)
        let held = records.registers.scan(index: prefix).inSteps(of: 2_000)
        var total = ListTotal(await held.within(rows: records.limits.examinedRows + 1).collected())
        total.count += wider
        return total
    }
}
