/// Counts consecutive wrong passwords and tracks the resulting lockout.
///
/// The counter is replicated as part of the record that it protects, so trying another node does not reset the count.
/// Every fifth consecutive failure starts a lockout, which lasts one minute the first time and doubles each later time,
/// up to one day. During a lockout, attempts are not counted and even the correct password is rejected. Source: NIST SP
/// 800-63B, section 5.2.2; rule K2 of `docs/reference/PORT-RULES.md`.
package struct AttemptCounter: Hashable, Sendable {
    /// The number of failed attempts since the last successful one.
    package var failures: UInt32
    /// The end of the most recent lockout, which may be in the past, or `nil` if there has been none.
    package var lockedUntil: Timestamp?

    /// A counter with no failures.
    package static let none = AttemptCounter(failures: 0)
    /// The number of failures that triggers each lockout.
    package static let attemptsPerLock: UInt32 = 5
    /// The length of the first lockout, in milliseconds. Each later lockout is twice as long.
    package static let firstLock: Int64 = 60_000
    /// The maximum lockout, in milliseconds.
    package static let longestLock: Int64 = 86_400_000

    package init(failures: UInt32, lockedUntil: Timestamp? = nil) {
        self.failures = failures
        self.lockedUntil = lockedUntil
    }

    /// Returns the end of the lockout in effect at `now`, or `nil` if there is none.
    package func lockOut(at now: Timestamp) -> Timestamp? {
        lockedUntil.flatMap { now < $0 ? $0 : nil }
    }

    /// Counts a failed attempt and starts a lockout when the limit is reached.
    mutating func fail(at now: Timestamp) {
        failures = failures == .max ? failures : failures + 1
        guard failures.isMultiple(of: Self.attemptsPerLock) else {
            return
        }
        let lockCount = failures / Self.attemptsPerLock
        // Limit the shift to avoid overflow. 2^20 minutes is already far above the one-day maximum.
        let lock = min(Self.firstLock << Int64(min(lockCount - 1, 20)), Self.longestLock)
        lockedUntil = now.adding(milliseconds: lock)
    }
}
