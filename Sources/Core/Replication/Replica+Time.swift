import Paxos

/// Wall-clock time and skew detection; see `ClockComparison`.
extension Replica {
    /// The time that this node uses, or `nil` until it has read its clock.
    public var time: NodeTime? { clocks.time }

    mutating func readClock(_ reading: UInt64) {
        let isShared = configuration.membership.isShared
        let changed = clocks.read(reading, against: configuration.quorum, isShared: isShared, at: now)
        guard !changed.isEmpty else { return }
        let standings = clocks.standings(against: configuration.quorum, at: now)
        for node in changed {
            guard let standing = standings[node], standing.isOff else {
                effects.events.append(.clockRight(node))
                continue
            }
            effects.events.append(.clockOff(node, standing))
        }
    }
}
