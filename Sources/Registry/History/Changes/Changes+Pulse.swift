import Numbering
import Paxos
import Replication
import Wire

/// A public summary of registry activity that shows which nodes are reachable and which changes were recently decided,
/// without identifying who holds the affected numbers.
public struct Pulse: Sendable {
    /// A change to a number, with the number's last four digits omitted.
    public struct Decision: Sendable {
        /// The leading digits, such as `+1212555`.
        public let beginning: String
        public let state: NumberState
        public let time: Timestamp
        /// The node that proposed the change.
        public let node: UInt16
    }

    /// All voters in ascending order, and whether this node can reach each of them.
    public let nodes: [(id: UInt16, isReachable: Bool)]
    public let isQuorumReachable: Bool
    /// Whether this node keeps up with the cluster. If not, `latest` may lack recent decisions.
    public let isCurrent: Bool
    /// A running count of decisions. The difference between the counts in two pulses is the number of decisions made in
    /// between.
    public let decided: UInt64
    /// The most recent decisions, newest first.
    public let latest: [Decision]
    public let asOf: Timestamp
}

extension Changes {
    /// Returns this node's view of registry activity, with up to `limit` decisions (at most 50).
    public func pulse(limit: Int) async -> Pulse {
        let status = records.status
        let limit = max(0, min(limit, 50))
        // Changes to sessions, API keys and reference tables are omitted, so read more changes than will be shown.
        let window = UInt64(limit) * 4
        let start = status.settledThrough > window ? status.settledThrough - window : 0
        let recent = await entries(after: start, through: start + window)
        let now = records.now
        let latest = recent.reversed().lazy.compactMap { entry -> Pulse.Decision? in
            guard RegisterKeys.kind(of: entry.register.key) == .number,
                let record = NumberRecord(content: entry.register.accepted.version.content)
            else { return nil }
            let digits = record.number.digits
            return Pulse.Decision(
                beginning: "+" + digits.dropLast(min(4, digits.count - 1)),
                state: record.effectiveState(at: now),
                time: record.provenance.time,
                node: record.provenance.node
            )
        }
        let reachable = Set(status.reachablePeers).union([status.node])
        let nodes = Set(status.memberPeers.keys).union([status.node]).sorted()
        return Pulse(
            nodes: nodes.map { ($0.rawValue, reachable.contains($0)) },
            isQuorumReachable: status.isQuorumReachable,
            isCurrent: records.readiness.isCurrent,
            decided: status.settledThrough,
            latest: Array(latest.prefix(limit)),
            asOf: now
        )
    }

    /// Returns a short stretch of the replication log. Large records can make it take several pages.
    private func entries(after start: UInt64, through end: UInt64) async -> [FeedPage.Entry] {
        var entries: [FeedPage.Entry] = []
        var position = start
        while position < end {
            let page = await records.registers.changes(after: position, limit: Int(end - position))
            entries += page.entries.prefix { $0.position <= end }
            guard page.hasMore else { break }
            position = page.next
        }
        return entries
    }
}
