import Numbering
import Paxos
import Replication

/// When an item is due, and which node acts on it.
package struct Due: Sendable {
    package enum Actor: Sendable {
        /// The nodes take turns, so that they rarely collide. The value selects the first node. Each further node acts
        /// `RegistryLimits.takeoverDelay` later, if the item is still due.
        case inTurn(UInt64)
        /// The node that has been working on the item. The others take over after `RegistryLimits.jobSilence` or
        /// `busyJobSilence`, so `since` is the time of the owner's last heartbeat.
        /// The longer time applies only if the work `runsBatches`.
        case owner(UInt16, runsBatches: Bool = true)
        /// Each node acts for itself.
        case everyNode
    }

    let since: Timestamp
    let actor: Actor

    package init(since: Timestamp, by actor: Actor) {
        self.since = since
        self.actor = actor
    }
}

/// Decides whether it is this node's turn to act, for one view of the membership.
struct Turns {
    enum Turn {
        /// This node is the first to act on the item.
        case own
        /// Another node should have acted by now.
        case takeover
    }

    private let records: Records
    private let voters: [UInt16]
    /// The peers that were heard from before, but can't act now.
    private let absent: [UInt16]
    /// The peers that nothing but load keeps from their work.
    private let healthy: [UInt16]

    init(_ records: Records) {
        self.records = records
        voters = records.voters
        let status = records.status
        let working = status.workingPeers
        absent = status.peers.filter { $1.lastHeard != nil && !working.contains($0) }.map(\.key.rawValue)
        // A node that was removed can still be running and reachable.
        healthy = working.filter { status.latest.member($0) != nil && status.clocks[$0]?.isOff != true }.map(\.rawValue)
    }

    /// Returns `nil` if this node's turn has not come.
    func turn(for due: Due) -> Turn? {
        var delay: Int64 = 0
        switch due.actor {
        case .everyNode: break
        case .owner(let node, let runsBatches):
            // The owner continues even if its clock has been set back.
            if node == records.node { return .own }
            // Taking over from a busy node would only send the same batch twice.
            delay = runsBatches && healthy.contains(node) ? records.limits.busyJobSilence : records.limits.jobSilence
        case .inTurn(let subject):
            guard let place = voters.firstIndex(of: records.node) else { break }
            let first = Int(subject % UInt64(voters.count))
            let ahead = (0..<(place - first + voters.count) % voters.count).map { voters[(first + $0) % voters.count] }
            delay = Int64(ahead.count { !absent.contains($0) }) * records.limits.takeoverDelay
        }
        guard due.since.adding(milliseconds: delay) <= records.now else { return nil }
        return delay == 0 ? .own : .takeover
    }
}
