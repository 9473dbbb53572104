/// When a node purges erased data from its files. A purge of many scattered records rewrites most of a store.
package struct PurgeSchedule {
    /// The maximum number of records that one purge removes from the store's files.
    package static let limit: Int = 100_000
    /// The wait after a purge, as a multiple of its duration. This limits purging to a few percent of the node's time.
    private static let restFactor: Int = 20
    private static let longestWait: Duration = .seconds(86_400)
    /// The histories of new erasures are rewritten this often while their purge waits.
    private static let longestRest: Duration = .seconds(3_600)

    private var restsUntil: ContinuousClock.Instant?
    private var nextPurge: ContinuousClock.Instant?

    package init() {}

    package func isResting(at now: ContinuousClock.Instant) -> Bool { restsUntil.map { now < $0 } ?? false }

    /// Whether to purge these many records now. If they must wait, the node rests.
    package mutating func isDue(records: Int, at now: ContinuousClock.Instant) -> Bool {
        guard records > 0 else { return false }
        guard records < Self.limit, let nextPurge, now < nextPurge else { return true }
        rest(until: min(nextPurge, now + Self.longestRest))
        return false
    }

    package mutating func notePurge(lasting duration: Duration, at now: ContinuousClock.Instant) {
        let wait: Duration = min(duration * Self.restFactor, Self.longestWait)
        nextPurge = now + wait
        rest(until: now + min(wait, Self.longestRest))
    }

    package mutating func rest(until end: ContinuousClock.Instant) { restsUntil = end }
}
