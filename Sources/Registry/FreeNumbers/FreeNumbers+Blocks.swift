import Numbering
import Paxos
import Wire

extension FreeNumbers {
    /// Lists unheld blocks that can be granted, in ascending order, starting with the blocks in the requested rate
    /// center if that rate center is known.
    ///
    /// The list is only a suggestion: a block can be granted to another carrier at any moment.
    public func blocks(
        in wanted: AreaCode,
        near place: String?,
        isWholeCode: Bool,
        limit: Int
    ) async -> [BlockPrefix] {
        guard let areaCode = wanted.nanp else {
            let blocks = records.tables.foreignBlocks
            return Array(
                blocks.free(startingWith: wanted.prefix).lazy.filter { blocks.overlapping($0) == nil }.prefix(
                    limit
                )
            )
        }
        let area = await blockHolders.area(areaCode, from: records.registers)
        let codes = (200...999).compactMap { BlockPrefix(code: 1_000_000 + UInt32(areaCode) * 1_000 + $0) }
        var close: Set<BlockPrefix> = []
        if let center = place.flatMap({ RateCenter($0) }) { close = Set(await rateCenterCodes(center)) }
        var found: [BlockPrefix] = []
        for code in codes.filter(close.contains) + codes.filter({ !close.contains($0) }) {
            let parts = code.parts
            let free = parts.filter { isFree($0, area) }
            if isWholeCode {
                if free.count == parts.count { found.append(code) }
            } else {
                found += free
            }
            guard found.count < limit else { break }
        }
        return Array(found.prefix(limit))
    }

    private func isFree(_ block: BlockPrefix, _ area: BlockHolders.Area) -> Bool {
        guard area.holder(of: block) == nil, !area.isChanging(block) else { return false }
        let record = records.tables.areaCode(of: block.numbers.lowerBound)
        let standing = record.map { AreaCodeStanding(status: $0.status, kind: $0.kind) }
        return (try? policy.checkBlock(block, facts: CodeFacts(areaCode: standing))) != nil
    }

    /// The maximum number of rows read to find a rate center's CO codes. The largest rate center has a few hundred CO
    /// codes.
    private static var rateCenterRows: Int { 20_000 }

    /// Returns the CO codes that have a block in a rate center, in ascending order.
    func rateCenterCodes(_ center: RateCenter) async -> [BlockPrefix] {
        let rows = await records.registers.scanIndex(
            prefix: RegistryIndex.rateCenters(center),
            after: nil,
            limit: Self.rateCenterRows
        )
        let found = rows.compactMap(RegistryIndex.rateCenter).filter { $0.center.isMeant(by: center) }
        return Set(found.map(\.block.wholeCode)).sorted()
    }
}
