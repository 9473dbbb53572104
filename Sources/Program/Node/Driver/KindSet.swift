import Replication

/// A set of register kinds, stored as bits because it is checked for every change.
struct KindSet {
    private let bits: UInt64

    private init(bits: UInt64) {
        self.bits = bits
    }

    /// - Parameter kinds: Lowercase letters.
    init(_ kinds: Set<Character>) {
        bits = kinds.reduce(0) { bits, kind in
            guard kind.isLowercase, let letter = kind.asciiValue else {
                preconditionFailure("a kind must be a lowercase letter")
            }
            return bits | KindSet.bit(letter)
        }
    }

    func contains(_ key: RegisterKey) -> Bool { bits & KindSet.bit(key.kindByte) != 0 }

    func union(_ other: KindSet) -> KindSet { KindSet(bits: bits | other.bits) }

    /// Lowercase letters differ in their last six bits.
    private static func bit(_ letter: UInt8) -> UInt64 { 1 << UInt64(letter & 63) }
}
