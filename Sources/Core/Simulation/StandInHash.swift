import Paxos
import Replication

/// A fast, non-cryptographic 128-bit hash for simulations. The hash gives the same result in every process.
///
/// Production hashes versions with SHA-256. Models use this hash so that the module needs no dependencies.
public struct StandInHash: Hashable, Sendable {
    private var high: UInt64
    private var low: UInt64

    /// - Parameter seed: A value that separates different uses of the hash.
    public init(seed: UInt64 = 0) {
        self.high = SplitMix64.mixed(seed ^ 0x6A09_E667_F3BC_C908)
        self.low = SplitMix64.mixed(seed ^ 0xBB67_AE85_84CA_A73B)
    }

    public mutating func combine(_ word: UInt64) {
        high = SplitMix64.mixed(high ^ word)
        low = SplitMix64.mixed(low &+ (word ^ 0x3C6E_F372_FE94_F82B) &+ high)
    }

    /// Adds bytes to the hash. The length is hashed first, so that ["a", "bc"] and ["ab", "c"] get different hashes.
    public mutating func combine(_ bytes: some Collection<UInt8>) {
        combine(UInt64(bytes.count))
        var word: UInt64 = 0
        var filled = 0
        for byte in bytes {
            word = word << 8 | UInt64(byte)
            filled += 1
            guard filled == 8 else { continue }
            combine(word)
            (word, filled) = (0, 0)
        }
        if filled > 0 { combine(word) }
    }

    public var value: ValueHash { ValueHash(high: high, low: low) }
}
