/// One version of a register: what a ballot carries and a quorum chooses.
///
/// Versions form a chain: each names the hash of the version that it was computed from. Two versions are the same
/// when their hashes are.
public struct Version: Hashable, Sendable {
    /// Behind one reference: messages, writes and registers hold up to two versions, and are moved dozens of times on the way to a
    /// decision.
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

    /// 1 for a register's first version, then one more for each change.
    @inlinable public var number: UInt64 { parts.number }
    /// The hash of version `number - 1`, `.none` for the first.
    @inlinable public var base: ValueHash { parts.base }
    /// Opaque to consensus.
    @inlinable public var content: [UInt8] { parts.content }
    /// Over number, base and content.
    @inlinable public var hash: ValueHash { parts.hash }

    /// Whether this version was computed from that one, `nil` being the untouched register.
    public func follows(_ other: Version?) -> Bool {
        guard let other else { return number == 1 && base == .none }
        return number == other.number + 1 && base == other.hash
    }

    public static func == (left: Version, right: Version) -> Bool { left.hash == right.hash }

    public func hash(into hasher: inout Hasher) { hasher.combine(hash) }
}
