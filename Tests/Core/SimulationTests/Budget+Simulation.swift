import TestTiers

extension Budget {
    /// The seeds to simulate.
    static let worlds: Range<UInt64> = seeds(brief: 6, deep: 100)
    /// The duration of each simulation, in microseconds.
    static let duration: UInt64 = effort > 1 ? 60_000_000 : isDeep ? 20_000_000 : 5_000_000
    /// Models with more states than this are skipped. A state takes about 100 bytes and 10 microseconds.
    static let states: Int = isDeep ? 250_000 * Int(effort) : 10_000
    /// One in this many seeds is run twice.
    static let replay: UInt64 = 5
}
