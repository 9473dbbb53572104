/// A number's stored life cycle state. `NumberRecord.effectiveState(at:)` also accounts for expirations.
///
/// Source: 47 CFR 52.15(f)(1) for the FCC's six categories; rule S1 of `docs/concepts/RULES.md`.
public enum NumberState: String, CaseIterable, Sendable {
    /// Any eligible carrier can allocate the number. A number without a record is also available.
    case available
    /// Reserved for a carrier until `stateUntil`.
    case reserved
    /// In service with its holder.
    case assigned
    /// Still held, but out of service.
    case suspended
    /// Released and aging until `stateUntil`, so that the next subscriber does not get the previous one's calls.
    case aging
    /// Delegated to another carrier or a reseller.
    case intermediate
    /// Used internally by the registry or a carrier, for example for testing.
    case administrative
    /// Withheld by the registry, for example after fraud.
    case quarantined
}
