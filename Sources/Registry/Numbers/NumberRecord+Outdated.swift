import Numbering

/// A command decides as of the time at which it was built, but its batch can then wait for minutes.
extension NumberRecord {
    /// How many milliseconds a batch can take without any queue. Until then, a number that changes often fails no command.
    private static let ordinaryWait: Int64 = 30_000

    func isOutdated(replacing former: Self, version: UInt64, clock: () -> Timestamp) -> Bool {
        undoesPort(of: former, clock) || mayRepeatRequest(to: former, version: version, clock)
    }

    /// Calls follow a port from its due time, even before a node has stored its completion.
    private func undoesPort(of former: Self, _ clock: () -> Timestamp) -> Bool {
        guard former.port?.nextEventAt != nil else { return false }
        let now = max(clock(), provenance.time)
        let holder = former.settled(at: now).ocn
        return holder != former.settled(at: provenance.time).ocn && holder != settled(at: now).ocn
    }

    /// Whether a retry came in time, but later changes may have made the number forget its first attempt since.
    private func mayRepeatRequest(to former: Self, version: UInt64, _ clock: () -> Timestamp) -> Bool {
        let known = former.requests.entries
        guard known.count >= RequestRing.capacity, let own = requests.entries.last, own.version > version
        else { return false }
        return known[0].version > 1 && known[0].time.adding(milliseconds: RequestRing.retention) > own.time
            && former.provenance.time > own.time && own.time.adding(milliseconds: Self.ordinaryWait) < clock()
    }
}
