/// How recent a read must be.
@nonexhaustive(warn)
public enum Consistency: String, CaseIterable, Sendable {
    /// The read sees every write that completed on any node before the read began. A linearizable read costs one round
    /// trip to a quorum.
    case linearizable
    /// The read uses this node's local replica, which may be stale.
    case local
}
