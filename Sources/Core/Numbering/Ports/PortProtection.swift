/// The state in a number's record that protects the number against unauthorized ports.
package struct PortProtection: Hashable, Sendable {
    /// The count of wrong PINs, and the lockout that follows five wrong PINs.
    package var attempts: AttemptCounter
    /// When a valid PIN was last replaced or cleared, or `nil` if that never happened. If a customer's user set the
    /// PIN, this time is no earlier than that user's last password reset.
    package var pinChangedAt: Timestamp?
    /// When the subscriber's contact was last changed, or `nil` if it never was.
    package var contactChangedAt: Timestamp?
    /// When the subscriber's password was last reset with a one-time code, or `nil` if it never was.
    package var passwordResetAt: Timestamp?

    /// The initial state.
    package static let none = PortProtection(attempts: .none)
    /// The number of wrong PINs that triggers a lockout.
    package static let attemptsPerLock: UInt32 = 5
    /// The duration of the lockout in milliseconds (one hour).
    package static let lock: Int64 = 3_600_000

    package init(attempts: AttemptCounter, pinChangedAt: Timestamp? = nil, contactChangedAt: Timestamp? = nil) {
        self.attempts = attempts
        self.pinChangedAt = pinChangedAt
        self.contactChangedAt = contactChangedAt
    }

    /// The number of wrong PINs left before the next lockout.
    package var attemptsLeft: Int {
        Int(Self.attemptsPerLock - attempts.failures % Self.attemptsPerLock)
    }

    /// Counts a wrong PIN, and starts a lockout if the limit is reached.
    mutating func fail(at now: Timestamp) {
        attempts.failures = attempts.failures == .max ? 0 : attempts.failures + 1
        if attempts.failures.isMultiple(of: Self.attemptsPerLock) {
            attempts.lockedUntil = now.adding(milliseconds: Self.lock)
        }
    }
}
