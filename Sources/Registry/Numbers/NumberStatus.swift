import Numbering

/// What the registry knows about one number.
public enum NumberStatus: Sendable {
    /// The number is held by a carrier or quarantined.
    case held(Versioned<NumberRecord>)
    /// Any eligible caller can allocate the number.
    case available(AvailableNumber)
}

/// A number that can be taken.
public struct AvailableNumber: Hashable, Sendable {
    public let number: TelephoneNumber
    /// The version of the record that earlier holders left behind; 0 when there is none.
    public let version: UInt64
    /// The only carrier that can take it; `nil` for the open pool.
    public let blockHolder: OCN?
}

extension FieldError {
    /// For callers that act for no carrier and name none.
    static let missingOCN = FieldError(field: "ocn", value: "", rule: "is required for callers without an OCN")
}

/// How recent a read must be.
public enum Consistency: String, CaseIterable, Sendable {
    /// Sees every write that completed on any node before the read began. Costs one round trip to a quorum.
    case linearizable
    /// Reads this node's replica, which may be stale.
    case local
}
