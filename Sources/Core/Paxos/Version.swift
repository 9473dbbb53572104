/// One version of a register: the value that a ballot carries and a quorum chooses.
///
/// Versions form a hash chain, in which each one contains the hash of the version it was computed from. Two versions
/// are equal if their hashes are equal.
public struct Version: Hashable, Sendable {
    /// The fields are boxed to keep `Version` one word wide. Messages, writes and registers hold up to two versions
    /// each and are moved dozens of times for each consensus decision.
    @usableFromInline
    final class Parts: Sendable {
        @usableFromInline let number: UInt64
        @usableFromInline let base: ValueHash
        @usableFromInline let content: [UInt8]
        @usableFromInline let hash: ValueHash

        init(number: UInt64, base: ValueHash, content: [UInt8], hash: ValueHash) {
            self.number = number
            self.base = base
            self.content = content
            self.hash = hash
        }
    }

    @usableFromInline let parts: Parts

    public init(number: UInt64, base: ValueHash, content: [UInt8], hash: ValueHash) {
        precondition(number > 0, "versions count from 1")
        parts = Parts(number: number, base: base, content: content, hash: hash)
    }

    /// The position in the chain, starting at 1.
    @inlinable public var number: UInt64 { parts.number }
    /// The hash of version `number - 1`, or `.none` for the first version.
    @inlinable public var base: ValueHash { parts.base }
    /// The encoded record, which is opaque to the consensus layer.
    @inlinable public var content: [UInt8] { parts.content }
    /// The hash of `number`, `base` and `content`.
    @inlinable public var hash: ValueHash { parts.hash }

    /// Whether this version is the direct successor of `other`. Pass `nil` for an empty register.
    public func follows(_ other: Version?) -> Bool {
        guard let other else { return number == 1 && base == .none }
        return number == other.number + 1 && base == other.hash
    }

    /// Whether a proposal with a higher ballot than that of `held` can carry this version without a fork (I4).
    ///
    /// It must descend from `held` if that is chosen, and otherwise from its base, which always is. Returns `true` if
    /// versions are missing in between, because the hash chain cannot be checked then.
    public func mayReplace(_ held: Version, isChosen: Bool) -> Bool {
        let chosen = isChosen ? (number: held.number, hash: held.hash) : (number: held.number - 1, hash: held.base)
        if number > chosen.number + 1 { return true }
        return (number > chosen.number ? base : hash) == chosen.hash
    }

    public static func == (left: Version, right: Version) -> Bool { left.hash == right.hash }

    public func hash(into hasher: inout Hasher) { hasher.combine(hash) }
}
