/// A PIN submitted with a port order. The numbers that the PIN covers are ported without the losing carrier's approval.
///
/// Source: rules K2 and K3 of `docs/reference/PORT-RULES.md`, which apply to orders as they do to single ports.
package struct VerifiedPIN: Hashable, Sendable {
    /// The PIN hash that the order's numbers share. The hash is cleared once the numbers are bound to the order,
    /// because binding uses up their PINs.
    package var hash: [UInt8]?
    /// The end of the hold period, during which subscribers can stop the port. The order's due date cannot be before
    /// the end of the hold period.
    package var coolsUntil: Timestamp

    package init(hash: [UInt8]?, coolsUntil: Timestamp) {
        self.hash = hash
        self.coolsUntil = coolsUntil
    }
}

extension NumberRecord {
    /// Returns the reasons, if any, that this number cannot be ported at `dueAt` using the PIN that was verified for
    /// the order's other numbers.
    ///
    /// `hash` is the hash of the submitted PIN.
    package func obstacles(
        toMovingBy hash: [UInt8],
        dueAt: Timestamp,
        _ policy: PortingPolicy,
        at now: Timestamp
    ) -> [Refusal] {
        if let until = portProtection.attempts.lockOut(at: now) {
            return [.lockedOut(until: until)]
        }
        guard let pin, pin.hash == hash, pin.isUsable(at: now) else {
            return [.wrongPIN(attemptsLeft: portProtection.attemptsLeft)]
        }
        let end = coolsUntil(policy, at: now)
        guard end > dueAt else {
            return []
        }
        let rule =
            "must be \(end) or later: a PIN, contact or password changed recently, so the port has a hold period"
        return [.invalid("dueAt", dueAt.description, rule)]
    }

    /// Returns the earliest end of the hold period for a port that uses the number's PIN.
    package func coolsUntil(_ policy: PortingPolicy, at now: Timestamp) -> Timestamp {
        now.adding(milliseconds: pin.map { policy.cooling(after: $0, portProtection, at: now) } ?? 0)
    }
}

extension PortCause {
    /// Whether the losing carrier can use this cause to stop a port that was requested with a PIN. The only such causes
    /// are that the carrier does not serve the number and that the subscriber did not authorize the port.
    package var permitsStoppingPIN: Bool { self == .numberNotServed || self == .notAuthorised }
}
