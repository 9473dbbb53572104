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
        var close: [BlockPrefix] = []
        if let center = place.flatMap({ RateCenter($0) }) { close = await rateCenterCodes(center) }
        var blocks = BlockView(records)
        return await blocks.free(in: wanted, preferred: Set(close), isWholeCode: isWholeCode, limit: limit)
    }

    /// The maximum number of rows read to find a rate center's CO codes. The largest rate center has a few hundred CO
    /// codes.
    private static var rateCenterRows: Int { 20_000 }

    /// Returns the CO codes that have a block in a rate center, in ascending order.
    func rateCenterCodes(_ center: RateCenter) async -> [BlockPrefix] {
        let rows = await records.registers.scan(index: RegistryIndex.rateCenters(center)).first(Self.rateCenterRows)
        let found = rows.compactMap(RegistryIndex.rateCenter).filter { $0.center.isMeant(by: center) }
        return Set(found.map(\.block.wholeCode)).sorted()
    }
}
