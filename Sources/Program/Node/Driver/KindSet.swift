import Replication

/// Some kinds of registers. A bit for each: a node looks every change up here.
struct KindSet {
    private let bits: UInt64

    private init(bits: UInt64) {
        self.bits = bits
    }

    /// - Parameter kinds: Small letters.
    init(_ kinds: Set<Character>) {
        bits = kinds.reduce(0) { bits, kind in
            guard kind.isLowercase, let letter = kind.asciiValue else { preconditionFailure("a kind must be a lowercase letter") }
            return bits | KindSet.bit(letter)
        }
    }

    func contains(_ key: RegisterKey) -> Bool { bits & KindSet.bit(key.kindByte) != 0 }

    func union(_ other: KindSet) -> KindSet { KindSet(bits: bits | other.bits) }

    /// Small letters differ in their last six bits.
    private static func bit(_ letter: UInt8) -> UInt64 { 1 << UInt64(letter & 63) }
}
