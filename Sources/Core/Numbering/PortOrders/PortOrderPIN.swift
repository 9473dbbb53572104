/// A PIN that was shown for an order. Its numbers need no answer of the losing carrier.
///
/// Source: rules K2 and K3 of `docs/PORTING.md`, which hold for an order as for a single port.
public struct PortOrderPIN: Hashable, Sendable {
    /// What the PINs of the numbers have as their hash; `nil` once the numbers are bound, which uses their PINs up.
    public var hash: [UInt8]?
    /// Until then subscribers can stop it: it gets no earlier time.
    public var coolsUntil: Timestamp

    public init(hash: [UInt8]?, coolsUntil: Timestamp) {
        self.hash = hash
        self.coolsUntil = coolsUntil
    }
}

extension NumberRecord {
    /// What keeps a PIN that is right for others from moving this number with them at `dueAt`; empty when nothing does.
    ///
    /// `hash`: that of the PIN that was shown.
    public func obstacles(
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
        return [.field(FieldError(field: "dueAt", value: dueAt.description, rule: rule))]
    }

    /// Until when a port by the number's PIN would wait at least.
    public func coolsUntil(_ policy: PortingPolicy, at now: Timestamp) -> Timestamp {
        now.adding(milliseconds: pin.map { policy.cooling(after: $0, portProtection, at: now) } ?? 0)
    }
}

extension PortCause {
    /// Whether the losing carrier can stop numbers for it whose PIN was shown: only where the PIN proves nothing.
    public var permitsStoppingPIN: Bool { self == .numberNotServed || self == .notAuthorised }
}
