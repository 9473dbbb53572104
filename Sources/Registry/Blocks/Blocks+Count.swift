import Numbering
import Wire

extension Blocks {
    /// Counts the blocks that `list` returns for a query, on all pages together.
    public func count(_ query: BlockQuery) async -> ListTotal {
        let digits = query.digits
        let wider = reaching(into: query).count { query.ocn == nil || show($0)?.record.holder == query.ocn }
        guard let ocn = query.ocn else {
            // There is no index of all blocks, and records take longer to read than index rows.
            let limit = records.limits.pageSize * 2
            let found = await recorded(startingWith: digits, after: nil, limit: limit)
            return ListTotal(count: found.count + wider, isExact: found.count < limit)
        }
        let prefix = RegistryIndex.blocks(of: ocn, prefix: digits)
        let rows = await records.registers.scanIndex(prefix: prefix, after: nil, limit: ListTotal.limit + 1)
        return ListTotal(count: rows.count + wider, isExact: rows.count <= ListTotal.limit)
    }
}
