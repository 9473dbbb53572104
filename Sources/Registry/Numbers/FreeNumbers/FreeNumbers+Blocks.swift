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

    /// Returns the CO codes that have a block in a rate center, in ascending order.
    func rateCenterCodes(_ center: RateCenter) async -> [BlockPrefix] {
        Set(await records.blocks(in: center).map(\.block.wholeCode)).sorted()
    }
}
