import Paxos

/// A compact description of a node's copy of one register, used for anti-entropy.
public struct RegisterSummary: Hashable, Sendable {
    public let key: RegisterKey
    public let ballot: Ballot
    /// The version's hash, recomputed from the stored version number, base and content so that a corrupted row is
    /// detected.
    public let hash: ValueHash

    public init(key: RegisterKey, ballot: Ballot, hash: ValueHash) {
        self.key = key
        self.ballot = ballot
        self.hash = hash
    }

    /// A 128-bit digest of the key, ballot and hash. The digest detects accidental differences and is not
    /// cryptographic.
    public var digest: ValueHash {
        // FNV-1a over the key, then one round of mixing for each word.
        var state: UInt64 = 0xcbf2_9ce4_8422_2325
        key.withBytes { for byte in $0 { state = (state ^ UInt64(byte)) &* 0x100_0000_01b3 } }
        for word in [
            UInt64(ballot.epoch), ballot.round, UInt64(ballot.step) << 16 | UInt64(ballot.node), hash.high, hash.low,
        ] {
            var mixer = SplitMix64(seed: state ^ word)
            state = mixer.next()
        }
        var mixer = SplitMix64(seed: state)
        return ValueHash(high: state, low: mixer.next())
    }
}

/// An anti-entropy request for a peer's summaries of a key range.
public struct SummaryPull: Hashable, Sendable {
    /// An ID that is used to match the reply to this request.
    public let number: UInt64
    /// The exclusive lower bound, or `nil` to start at the first register.
    public let after: RegisterKey?
    /// The inclusive upper bound, or `nil` to continue to the last register.
    public let through: RegisterKey?
    /// Whether to return the individual summaries, rather than only their combined digest.
    public let isInFull: Bool

    public init(number: UInt64, after: RegisterKey?, through: RegisterKey?, isInFull: Bool) {
        self.number = number
        self.after = after
        self.through = through
        self.isInFull = isInFull
    }
}

/// The reply to a `SummaryPull`.
public struct SummaryPage: Hashable, Sendable {
    public let number: UInt64
    public let count: UInt64
    /// The XOR of the summaries' digests, which is independent of their order.
    public let digest: ValueHash
    /// The individual summaries, sorted by key. The list is empty if only the digest was requested.
    public let summaries: [RegisterSummary]

    public init(number: UInt64, count: UInt64, digest: ValueHash, summaries: [RegisterSummary]) {
        self.number = number
        self.count = count
        self.digest = digest
        self.summaries = summaries
    }

    public init(answering pull: SummaryPull, _ summaries: [RegisterSummary]) {
        var (high, low): (UInt64, UInt64) = (0, 0)
        for summary in summaries {
            let digest = summary.digest
            high ^= digest.high
            low ^= digest.low
        }
        self.init(
            number: pull.number,
            count: UInt64(summaries.count),
            digest: ValueHash(high: high, low: low),
            summaries: pull.isInFull ? summaries : []
        )
    }
}

/// A difference between this node's copy of a register and a peer's.
public struct RegisterDifference: Hashable, Sendable {
    public enum Kind: String, Hashable, Sendable {
        /// The peer holds a later acceptance.
        case behindHere
        /// This node holds a later acceptance.
        case behindThere
        /// The nodes hold different values under the same ballot, so the register has forked or is damaged.
        case conflict
    }

    public let key: RegisterKey
    public let kind: Kind
    public let here: RegisterSummary?
    public let there: RegisterSummary?

    /// Compares two nodes' summaries of the same key range.
    ///
    /// - Parameters:
    ///   - here: This node's summaries, sorted by key.
    ///   - there: The peer's summaries, sorted by key.
    /// - Returns: The differences, sorted by key.
    public static func between(_ here: [RegisterSummary], _ there: [RegisterSummary]) -> [RegisterDifference] {
        var found: [RegisterDifference] = []
        var (left, right) = (here[...], there[...])
        while let key = [left.first?.key, right.first?.key].compactMap({ $0 }).min() {
            let own = left.first?.key == key ? left.popFirst() : nil
            let other = right.first?.key == key ? right.popFirst() : nil
            guard own != other else { continue }
            let (mine, theirs) = (own?.ballot ?? .zero, other?.ballot ?? .zero)
            let kind: Kind = mine == theirs ? .conflict : mine < theirs ? .behindHere : .behindThere
            found.append(RegisterDifference(key: key, kind: kind, here: own, there: other))
        }
        return found
    }
}
