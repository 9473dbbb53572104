import Paxos
import Replication

/// A fault in which a voter's disk loses data.
public struct DiskLoss: Hashable, Sendable {
    public enum Return: Hashable, Sendable {
        /// The disk is empty. A node with an empty disk finds no store and does not start. After the disk is
        /// reformatted, the node has a new store ID that no peer recognizes.
        case empty
        /// The disk is restored to an earlier state. If any data was lost, enough peers have seen the newer state to
        /// detect the loss.
        case restored
        /// The disk is restored to an earlier state, and its peers may not have seen a later one. No protocol can
        /// detect a data loss that no peer has evidence of.
        case restoredUnheard
    }

    public let node: NodeID
    public let comesBack: Return

    public init(of node: UInt16, _ comesBack: Return) {
        self.node = NodeID(node)
        self.comesBack = comesBack
    }
}

/// The epoch model's state for the one store that can lose data: its progress counters, whether it may vote, and the
/// progress that its peers have seen.
struct ForgetfulStore: Hashable {
    /// The contents of a copy of the disk.
    struct Copy: Hashable {
        let accepted: Accepted?
        let epoch: UInt32
        let sealed: UInt32
        let witness: StoreWitness
    }

    /// The round bound is raised one round at a time, so that restoring a copy loses as many promises as possible.
    var rounds = RoundBound(durable: 0, step: 1)
    var feedSequence: UInt64 = 0
    /// The round bound that the node started with. Every register counts as having promised this round.
    var floor: UInt64 = 0
    var standing = Standing.voting
    var copy: Copy?
    var isBack = false
    /// The store's progress counters before the data loss. Used only by `PlantedBug.learnedWhileWaiting`.
    var lost = StoreWitness.none
    /// The peers that have seen a state of the store that is newer than the disk copy.
    var heard = NodeSet()
    /// The peers that have replied to the node since it restarted.
    var answered = NodeSet()

    /// In this model every write is durable immediately.
    var witness: StoreWitness { StoreWitness(feedSequence: feedSequence, roundBound: rounds.bound) }

    /// Hashes fewer fields than `==` compares, for speed, as `EpochState` does.
    func hashShortly(into hasher: inout Hasher) {
        hasher.combine(feedSequence << 48 | rounds.bound << 32 | floor << 16 | (isBack ? 2 : 0) | (copy == nil ? 0 : 1))
        hasher.combine(standing)
        hasher.combine(copy?.witness)
        hasher.combine(heard)
        hasher.combine(answered)
    }
}
