import Paxos

/// A register's row in the store.
public struct StoredRegister: Hashable, Sendable {
    public let accepted: Accepted
    /// The replication log position of this acceptance. Positions increase and are unique within a store.
    public let feedSequence: UInt64

    public init(accepted: Accepted, feedSequence: UInt64) {
        self.accepted = accepted
        self.feedSequence = feedSequence
    }
}
