/// A state that the protocol rules out, and that no administrator can resolve by picking a value. A violation indicates
/// a bug, a corrupted store, or a store that voted after data loss.
///
/// A node that detects a violation stops, because never allocating a number twice matters more than availability.
public enum SafetyViolation: Error, Hashable, Sendable, CustomStringConvertible {
    /// A promise reports an accepted ballot that is not lower than the promised one.
    case promiseOutOfOrder(Ballot, accepted: Ballot)
    /// An epoch has two memberships, so quorums no longer intersect.
    case forkedMembership

    public var description: String {
        switch self {
        case .promiseOutOfOrder(let ballot, let accepted):
            "a promise for \(ballot) reports the accepted ballot \(accepted)"
        case .forkedMembership: "two different memberships were chosen for one epoch"
        }
    }
}
