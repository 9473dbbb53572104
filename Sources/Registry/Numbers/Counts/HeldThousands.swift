import Numbering

/// Tells in which thousands a carrier has numbers. In ascending order, one walk through its index rows answers for all.
struct HeldThousands {
    private let carrier: OCN
    private let view: any LocalView
    private var walk: (rows: any IndexRows, reached: [UInt8])?

    init(of carrier: OCN, in view: any LocalView) {
        (self.carrier, self.view) = (carrier, view)
    }

    mutating func hasNumber(startingWith digits: String, cost: inout Int) -> Bool {
        let prefix = RegistryIndex.holdings(of: carrier, digits: digits)
        // The rows are sorted by digits, so those of a longer number can lie behind the walk.
        let usable = walk.flatMap { prefix.lexicographicallyPrecedes($0.reached) ? nil : $0.rows }
        let rows = usable ?? view.index(prefix: RegistryIndex.holdings(of: carrier, digits: ""), from: prefix)
        cost += rows.advance(to: prefix)
        walk = (rows, prefix)
        return rows.row?.starts(with: prefix) == true
    }
}
