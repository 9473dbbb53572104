import Numbering

extension Records {
    /// The most rows that are read for a rate center. The largest one has a few hundred CO codes.
    private static let rateCenterRows: Int = 20_000

    /// Returns the blocks whose records name a rate center. A name without a state matches in every state.
    func blocks(in center: RateCenter) async -> [(center: RateCenter, block: BlockPrefix)] {
        let rows = await registers.scan(index: RegistryIndex.rateCenters(center)).first(Self.rateCenterRows)
        return rows.compactMap(RegistryIndex.rateCenter).filter { $0.center.isMeant(by: center) }
    }
}
