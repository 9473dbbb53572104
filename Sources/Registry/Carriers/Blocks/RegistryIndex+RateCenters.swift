import Numbering

extension RegistryIndex {
    /// Returns the row prefix for a rate center's blocks.
    static func blocks(in center: RateCenter) -> [UInt8] { IndexPrefix.blockByRateCenter.row("\(center)\n") }

    /// Returns the row prefix for all rate centers that match this name.
    static func rateCenters(_ name: RateCenter) -> [UInt8] { IndexPrefix.blockByRateCenter.row("\(name)") }

    /// Parses a row into its rate center and block.
    static func rateCenter(_ row: [UInt8]) -> (center: RateCenter, block: BlockPrefix)? {
        guard let end = row.lastIndex(of: UInt8(ascii: "\n")), end > 2,
            let center = RateCenter(String(decoding: row[2..<end], as: UTF8.self)),
            let block = BlockPrefix(String(decoding: row[(end + 1)...], as: UTF8.self))
        else { return nil }
        return (center, block)
    }
}
