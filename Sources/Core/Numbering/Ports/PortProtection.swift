/// The state in a number's record that protects the number against unauthorized ports.
public struct PortProtection: Hashable, Sendable {
    /// The count of wrong PINs, and the lockout that follows five wrong PINs.
    public var attempts: AttemptCounter
    /// When a valid PIN was last replaced or cleared, or `nil` if that never happened. If a customer's user set the
    /// PIN, this time is no earlier than that user's last password reset.
    public var pinChangedAt: Timestamp?
    /// When the subscriber's contact was last changed, or `nil` if it never was.
    public var contactChangedAt: Timestamp?
    /// When the subscriber's password was last reset with a one-time code, or `nil` if it never was.
    public var passwordResetAt: Timestamp?

    /// The initial state.
    public static let none = PortProtection(attempts: .none)
    /// The number of wrong PINs that triggers a lockout.
    public static let attemptsPerLock: UInt32 = 5
    /// The duration of the lockout in milliseconds (one hour).
    public static let lock: Int64 = 3_600_000

    public init(attempts: AttemptCounter, pinChangedAt: Timestamp? = nil, contactChangedAt: Timestamp? = nil) {
        self.attempts = attempts
        self.pinChangedAt = pinChangedAt
        self.contactChangedAt = contactChangedAt
    }

    /// The number of wrong PINs left before the next lockout.
    public var attemptsLeft: Int {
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

/// Counts the wrong PINs that a gaining carrier has submitted across all numbers. Twenty wrong PINs in one hour trigger
/// a lockout.
///
/// The count is part of the OCN's record, so switching nodes does not reset it. See rule K2 of
/// `docs/concepts/PORTING.md`.
public struct PortAttempts: Hashable, Sendable {
    /// The number of wrong PINs in the current one-hour window.
    public var failures: UInt32
    /// The unfinished attempts of nodes up to 0.5.0 in the current window. Newer nodes ignore them.
    public var inFlight: UInt32
    /// The start of the current one-hour window.
    public var since: Timestamp
    /// The end of the latest lockout, which may be in the past, or `nil` if there was none.
    public var lockedUntil: Timestamp?

    /// The number of wrong PINs that one carrier may submit in an hour.
    public static let limit: UInt32 = 20
    /// The length of the counting window and of a lockout, in milliseconds: one hour.
    public static let period: Int64 = 3_600_000

    public init(failures: UInt32 = 0, inFlight: UInt32 = 0, since: Timestamp, lockedUntil: Timestamp? = nil) {
        self.failures = failures
        self.inFlight = inFlight
        self.since = since
        self.lockedUntil = lockedUntil
    }
}
