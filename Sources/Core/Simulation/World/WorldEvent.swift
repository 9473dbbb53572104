import Paxos
import Replication

/// An event in the simulation. Nodes and clients are identified by index.
enum WorldEvent {
    case tick(node: Int, incarnation: UInt64)
    /// A node processes its inbox.
    case turn(node: Int, incarnation: UInt64)
    /// A batch of messages arrives over `connection`. The `connection` value is `nil` for a delayed duplicate, which is
    /// delivered even if its connection has closed.
    case arrive(from: Int, to: Int, connection: UInt64?, [ReplicaInput])
    case synced(node: Int, incarnation: UInt64)
    case readFeed(node: Int, incarnation: UInt64, Effects.FeedRequest)
    case scanned(node: Int, incarnation: UInt64, Listing)
    /// A node learns whether it can reach a peer.
    case noticeLink(from: Int, to: Int)

    case think(client: Int)
    /// A request reaches a node.
    case ask(Attempt)
    case answer(Attempt, Reply)
    /// The client times out.
    case clientTimedOut(Attempt)
    case retry(client: Int, operation: Int)

    /// Operators change the membership.
    case operate

    /// The next fault in the main schedule.
    case fault
    /// The next fault in the second schedule.
    case mishap
    /// A read error or full disk ends.
    case relief(node: Int, FaultKind)
    /// A node's wall clock is set.
    case setWallClock
    /// A node runs an anti-entropy pass.
    case compare(node: Int)
    case endPartition(generation: UInt64)
    case restart(node: Int)
    /// A node crashes and restarts from this older copy of its disk, if the cluster can tolerate the data loss.
    case forget(node: Int, Copy, isTail: Bool)
    /// A running node's disk is copied, to be started as a clone.
    case clone
    /// Another machine starts from a copy of a node's disk, if the cluster can tolerate a clone.
    case startClone(node: Int, Copy)
    /// A cloned node's network address moves between the clone and the original machine.
    case takeTurns(node: Int)
    /// The clone is shut down.
    case endClone(node: Int)
    case fork(ForkScript.Step)
    case heal
    /// A request with an unknown outcome is resent to a node.
    case inquire(node: Int)
    /// Checks whether the cluster has become idle in the healing phase.
    case inspect

    /// The registers that a range had when its scan began. This type is a class so that events stay small.
    final class Listing {
        let input: ReplicaInput

        init(_ range: RegisterRange, _ rows: RangeMap) {
            input = .scanned(range, rows)
        }
    }

    /// An earlier snapshot of a disk.
    final class Copy {
        let image: DiskImage

        init(_ image: DiskImage) {
            self.image = image
        }
    }

    /// One attempt of a request on one node. This type is a class so that events stay small.
    final class Attempt: Sendable {
        let client: Int
        let operation: Int
        let number: Int
        let node: Int
        let sent: UInt64
        let command: NumberCommand

        init(client: Int, operation: Int, number: Int, node: Int, sent: UInt64, command: NumberCommand) {
            self.client = client
            self.operation = operation
            self.number = number
            self.node = node
            self.sent = sent
            self.command = command
        }
    }

    /// The response that a client receives.
    enum Reply: Hashable {
        case tookEffect(version: UInt64?)
        case saw(version: UInt64)
        /// This attempt has not taken effect and never will.
        case refused
        case unknown
        /// It is no longer possible to tell whether an earlier attempt took effect.
        case expired
    }
}
