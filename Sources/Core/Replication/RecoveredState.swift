import Paxos

/// The state that a node reads from its store at startup.
public struct RecoveredState: Hashable, Sendable {
    /// An acceptance that is not known to be chosen.
    public struct Unsettled: Hashable, Sendable {
        public let key: RegisterKey
        public let ballot: Ballot
        public let feedSequence: UInt64

        public init(key: RegisterKey, ballot: Ballot, feedSequence: UInt64) {
            self.key = key
            self.ballot = ballot
            self.feedSequence = feedSequence
        }
    }

    /// The durable round bound; see `RoundBound`.
    public var roundBound: UInt64
    /// The last position assigned in the replication log.
    public var feedSequence: UInt64
    /// The acceptances that are not known to be chosen, sorted by log position.
    public var unsettled: [Unsettled]
    /// The position up to which this node has applied each other store's replication log.
    public var cursors: [StoreID: UInt64]
    /// The highest progress counters (witness) seen for each other store.
    public var witnesses: [StoreID: StoreWitness]
    /// The latest state that each other store has reported directly.
    public var marks: [StoreID: StoreMark]
    public var past: StorePast
    /// Whether this store has lost promises or votes. The loss was either recorded earlier or detected when the store
    /// was opened.
    public var isQuarantined: Bool
    /// The membership that this store last activated, or `nil` before its first membership change.
    public var membership: Membership?
    /// The latest membership that this store has recorded as chosen. The store must not vote in any earlier epoch.
    public var sealed: Membership?

    public init(
        roundBound: UInt64 = 0,
        feedSequence: UInt64 = 0,
        unsettled: [Unsettled] = [],
        cursors: [StoreID: UInt64] = [:],
        witnesses: [StoreID: StoreWitness] = [:],
        marks: [StoreID: StoreMark] = [:],
        past: StorePast = StorePast(),
        isQuarantined: Bool = false,
        membership: Membership? = nil,
        sealed: Membership? = nil
    ) {
        self.roundBound = roundBound
        self.feedSequence = feedSequence
        self.unsettled = unsettled
        self.cursors = cursors
        self.witnesses = witnesses
        self.marks = marks
        self.past = past
        self.isQuarantined = isQuarantined
        self.membership = membership
        self.sealed = sealed
    }
}
