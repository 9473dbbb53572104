/// A number's stored life cycle state. `NumberRecord.effectiveState(at:)` also accounts for expirations.
///
/// Source: 47 CFR 52.15(f)(1) for the FCC's six categories; rule S1 of `docs/concepts/RULES.md`.
@nonexhaustive(warn)
public enum NumberState: String, CaseIterable, Sendable {
    /// Any eligible carrier can allocate the number. A number without a record is also available.
    case available
    /// The number is reserved for a carrier until `stateUntil`.
    case reserved
    /// The number is in service with its carrier.
    case assigned
    /// The number still belongs to its carrier, but is temporarily out of service.
    case suspended
    /// The number was released and cannot be reassigned until `stateUntil`, so that the next subscriber does not get
    /// the previous subscriber's calls.
    case aging
    /// The number is delegated to another carrier or a reseller.
    case intermediate
    /// The number is used internally by the registry or a carrier, for example for testing.
    case administrative
    /// The registry has withheld the number from use, for example after fraud.
    case quarantined
}
