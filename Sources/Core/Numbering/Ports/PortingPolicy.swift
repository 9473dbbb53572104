/// The registry's porting policy, which must be the same on all nodes. Durations are in milliseconds unless noted.
///
/// Source: rules K1 to K3 and T1 to T4 of `docs/reference/PORT-RULES.md`.
package struct PortingPolicy: Hashable, Sendable {
    /// How many days a PIN is valid, from 1 to 30.
    package var pinDays = 7
    /// Whether users can choose their own PIN. User-chosen PINs are disabled by default, because a node operator could
    /// brute-force a short PIN's hash.
    package var allowsChosenPINs = false
    /// The minimum hold period between the submission of a correct PIN and the completion of the port.
    package var cooling: Int64 = 0
    /// The hold period for higher-risk ports, which are ports that use a user-chosen PIN or that follow a PIN change,
    /// contact change or password reset within `carefulDays` days.
    package var carefulCooling: Int64 = 86_400_000
    /// The number of days for which a PIN change, contact change or password reset causes ports to get the longer hold
    /// period (`carefulCooling`).
    package var carefulDays = 7
    /// What happens if the losing carrier does not respond.
    package var silence = PortSilence.approves
    /// The number of business days that the losing carrier has to respond.
    package var responseDays = 1
    /// The porting interval for a simple port, in business days. Source: 47 CFR 52.35.
    package var simpleDays = 1
    /// The porting interval for a non-simple port, in business days. Source: 47 CFR 52.35.
    package var otherDays = 4
    /// How many milliseconds a conflict must last before the gaining carrier may proceed with the port. Source: NANC
    /// 375.
    package var conflictWait: Int64 = 21_600_000
    /// The number of days after which an unresolved conflict ends the port.
    package var conflictDays = 30

    /// The number of days during which a port that did not take place can be resubmitted.
    package var resubmissionDays = 30
    /// The number of days during which a completed port can be reversed. 0 turns reversals off.
    package var reversalDays = 7
    /// Non-business days in addition to weekends and federal holidays, such as "2026-12-24", in ascending order.
    package var holidays: [String] = []

    /// Creates the default policy.
    package init() {}

    /// Returns the hold period that follows a correct PIN.
    package func cooling(after pin: PortingPIN, _ protection: PortProtection, at now: Timestamp) -> Int64 {
        let horizon = now.adding(days: -carefulDays)
        let changes = [protection.pinChangedAt, protection.contactChangedAt, protection.passwordResetAt]
        let isRecent = changes.contains { time in time.map { $0 > horizon } ?? false }
        return pin.kind == .chosen || isRecent ? max(cooling, carefulCooling) : cooling
    }
}
