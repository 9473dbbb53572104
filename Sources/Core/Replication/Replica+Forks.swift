import Paxos

/// Handles a register that has two chosen versions, neither of which descends from the other. Such a fork takes a store
/// that lost votes and kept voting, because no peer that knew better was up.
///
/// The higher ballot prevails, as it always does, so all nodes converge and no log is blocked. A node that holds the
/// other version keeps it as *displaced*, for an administrator to decide (I23).
extension Replica {
    /// Durably keeps a version that may have been acknowledged, although the register continues without it.
    mutating func displace(_ version: Version, of key: RegisterKey) {
        guard !Membership.isKey(key) else { return violate(.forkedMembership) }
        write(.displaced(key, version))
        effects.events.append(.forked(key, displaced: version.number))
    }

    /// Gives up all range promises once a peer turns out to have lost data. That peer may have promised registers as
    /// untouched that it had voted on, and using such a promise would fork them.
    mutating func distrustRangePromises() {
        rights = RangeRights(configuration)
        startWaiting(contests.elements.map(\.key).sorted())
    }
}
