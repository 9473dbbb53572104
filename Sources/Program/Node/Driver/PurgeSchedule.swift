/// When a node purges erased data from its files. A purge rewrites the whole index, so it must be rare in a large store.
package struct PurgeSchedule {
    /// The maximum number of records that one purge removes from the store's files.
    package static let limit: Int = 100_000
    /// The wait after a purge, as a multiple of its duration. This limits purging to a few percent of the node's time.
    private static let restFactor: Int = 20
    /// A store of more bytes than this collects a day's erasures for one purge.
    private static let largeStore: UInt64 = 256 << 20

    private var restsUntil: ContinuousClock.Instant?
    /// Whether the listed erasures have waited their turn. After a restart, they may have done so many times.
    private var hasWaited: Bool = true
    private var collectsUntil: ContinuousClock.Instant?

    package init() {}

    package func isResting(at now: ContinuousClock.Instant) -> Bool { restsUntil.map { now < $0 } ?? false }

    /// Whether to purge these many records now. If they must wait, the node rests.
    package mutating func isDue(records: Int, storeBytes: @autoclosure () -> UInt64, at now: ContinuousClock.Instant)
        -> Bool
    {
        guard records > 0 else {
            (hasWaited, collectsUntil) = (false, nil)
            return false
        }
        guard !hasWaited, records < Self.limit, storeBytes() > Self.largeStore else { return true }
        let end = collectsUntil ?? now + .seconds(86_400)
        collectsUntil = end
        guard now < end else { return true }
        // The histories of new erasures are rewritten meanwhile.
        rest(until: min(end, now + .seconds(3_600)))
        return false
    }

    package mutating func notePurge(of records: Int, lasting duration: Duration, at now: ContinuousClock.Instant) {
        rest(until: now + min(duration * Self.restFactor, .seconds(3_600)))
        // A full list has left erasures behind that have waited too.
        (hasWaited, collectsUntil) = (records >= Self.limit, nil)
    }

    package mutating func rest(until end: ContinuousClock.Instant) { restsUntil = end }
}
