import Paxos
import Replication

/// Holds a change's outcome until this node's own store has the change, so that the caller's next local read finds it.
///
/// The peers alone can form the quorum, and their disks can be faster than this node's. The other outcomes of the same
/// step wait too, because an outcome doesn't name its register.
struct UnstoredOutcomes {
    /// How long an outcome waits, in microseconds. The change is safe on the peers, so a stalled disk must not hide it.
    private static let timeout: UInt64 = 500_000

    private let node: NodeID
    private var held: [(endings: [Effects.Ending], position: UInt64, until: Moment)] = []
    /// The store's last position when a wait ran out. No outcome waits until the store has moved on.
    private var stalledAt: UInt64?

    init(node: NodeID) {
        self.node = node
    }

    /// Takes a step's outcomes, and returns those that can be reported. `stored` is the store's last log position.
    mutating func reportable(after effects: Effects, stored: UInt64, now: Moment) -> [Effects.Ending] {
        var endings = effects.endings
        if !endings.isEmpty, stalledAt != stored, let position = lastOwnChoice(in: effects.writes), position > stored {
            held.append((endings, position, now.advanced(byMicroseconds: Self.timeout)))
            endings = []
        }
        while let first = held.first, first.position <= stored || first.until <= now {
            if first.position > stored { stalledAt = stored }
            endings += held.removeFirst().endings
        }
        return endings
    }

    /// Returns the highest log position of the versions that this node proposed and that are now chosen.
    private func lastOwnChoice(in writes: [StoreWrite]) -> UInt64? {
        var last: UInt64?
        for case .chosen(_, let row) in writes where row.accepted.ballot.node == node.rawValue {
            last = max(last ?? 0, row.feedSequence)
        }
        return last
    }
}

extension Effects {
    /// Whether a request ends as chosen although this node has not settled its version.
    var lacksOwnChoice: Bool {
        // Versions are settled in the order in which their requests end.
        var rest = writes[...]
        for ending in endings {
            guard case .chosen(let accepted) = ending.outcome else { continue }
            rest = rest.drop { write in
                guard case .chosen(_, let row) = write else { return true }
                return row.accepted.version.hash != accepted.version.hash
            }
            if rest.isEmpty { return true }
        }
        return false
    }
}
