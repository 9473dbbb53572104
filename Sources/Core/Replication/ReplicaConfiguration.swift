import Paxos

/// The identity and settings that a replica starts with.
public struct ReplicaConfiguration: Sendable {
    public let node: NodeID
    public let store: StoreID
    /// The membership of the latest epoch that this node has activated.
    public internal(set) var membership: Membership
    /// Computes a version's hash from its number, base and content.
    public let hash: @Sendable (UInt64, ValueHash, [UInt8]) -> ValueHash
    /// Seeds the backoff jitter, the run ID and the hash tables. The seed must be different each time the node starts.
    public let seed: UInt64
    public var timing = ReplicaTiming()
    public var limits = ReplicaLimits()
    /// Addresses that replace the stored ones in the replica's status, and so in any membership that is based on it.
    package var moves: Membership.Moves = [:]

    var epoch: UInt32 { membership.epoch }
    var quorum: Quorum { membership.quorum }

    public init(
        node: NodeID,
        store: StoreID,
        membership: Membership,
        seed: UInt64,
        hash: @escaping @Sendable (UInt64, ValueHash, [UInt8]) -> ValueHash
    ) {
        self.node = node
        self.store = store
        self.membership = membership
        self.seed = seed
        self.hash = hash
    }
}

/// A replica's timeouts and intervals, in microseconds. No timeout or interval affects safety.
///
/// `attempt`, `readFallback`, `pullTimeout`, `mergePause` and `settle` are minimums, which grow with the measured delay.
public struct ReplicaTiming: Hashable, Sendable {
    /// How long an attempt may go without a result before it is retried under a higher ballot.
    public var attempt: UInt64 = 1_000_000
    /// The maximum random backoff before the second attempt. The maximum doubles with each further attempt, up to nine
    /// times.
    public var backoff: UInt64 = 2_000
    /// How long a quorum read waits for agreement. After this time, the read falls back to a full Paxos round if a
    /// quorum has replied, and is resent if too few voters have replied.
    public var readFallback: UInt64 = 20_000
    public var heartbeat: UInt64 = 200_000
    /// How long a peer may be silent before it is considered unreachable.
    public var silence: UInt64 = 1_500_000
    /// How long a node that lacks changes may take to fetch them before it counts as behind.
    public var catchUp: UInt64 = 5_000_000
    /// How long pending writes may make no progress before the disk is considered stalled.
    public var stall: UInt64 = 10_000_000
    /// How long to wait for a replication log page before requesting it again.
    public var pullTimeout: UInt64 = 2_000_000
    public var pullInterval: UInt64 = 1_000_000
    /// How long this node waits for an acceptance to be announced as chosen before it runs a Paxos round to settle the
    /// register.
    ///
    /// Each node waits an extra quarter of this value times its position in the sorted list of voters, so that the
    /// nodes do not all start settling at once.
    ///
    /// The value should be many times the round-trip time, because nodes that settle the same
    /// register concurrently preempt each other.
    public var settle: UInt64 = 1_000_000

    /// How long to wait before repeating a merge request to a peer.
    public var mergePause: UInt64 = 100_000

    /// How long to wait before requesting a range again after losing it to another node or timing out.
    public var rangePause: UInt64 = 1_000_000

    public init() {}
}

/// Limits on a replica's queues and caches.
public struct ReplicaLimits: Hashable, Sendable {
    /// The maximum number of pending requests across all registers.
    public var requests = 200_000
    /// The maximum number of requests queued for one register.
    public var requestsPerRegister = 1_024
    /// The maximum number of outstanding promises (promises not yet followed by an acceptance) to keep in memory. Above
    /// this limit, the node evicts the oldest promise and raises its minimum promise for all registers to match.
    public var promises = 1 << 18
    /// The capacity of `RecentBallots`, at about 100 bytes per entry. The cache should hold all changes made at full
    /// load during about twice `pullInterval`, because each peer's replication log lists every change again.
    public var recent = 1 << 16
    /// This node asks for a promise for a whole range once it has had this many requests to create registers in that
    /// range.
    public var rangeThreshold = 4
    /// Whether the first such request is enough if no node holds the range, and this node has few rows there. The promise
    /// then costs about as much as one for a single register, and takes nothing from a rival.
    public var takesUnusedRanges = false
    /// The maximum number of range promises that the node keeps in each of its two roles, acceptor and proposer.
    /// `SettledRanges` keeps one eighth as many entries.
    public var ranges = 1 << 14
    /// The maximum number of contended registers with a fair queue. Use 0 to disable fair queuing.
    public var lines = 1_024
    /// How many log positions may be settled before the node persists the last settled position ahead of schedule. If
    /// that position is persisted too late, the store has to write log entries a second time.
    public var unwrittenSettled: UInt64 = 1_024
    /// The maximum number of log positions that one tick checks for acceptances that have been undecided for too long.
    public var settlingPerTick = 512

    public init() {}
}
