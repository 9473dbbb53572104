/// Counts the wrong PINs that a gaining carrier has submitted across all numbers. Twenty wrong PINs in one hour trigger
/// a lockout.
///
/// The count is part of the OCN's record, so switching nodes does not reset it. See rule K2 of
/// `docs/reference/PORT-RULES.md`.
package struct PortAttempts: Hashable, Sendable {
    /// The number of wrong PINs in the current one-hour window.
    package var failures: UInt32
    /// The unfinished attempts of nodes up to 0.5.0 in the current window. Newer nodes ignore them.
    package var inFlight: UInt32
    /// The start of the current one-hour window.
    package var since: Timestamp
    /// The end of the latest lockout, which may be in the past, or `nil` if there was none.
    package var lockedUntil: Timestamp?

    /// The number of wrong PINs that one carrier may submit in an hour.
    package static let limit: UInt32 = 20
    /// The length of the counting window and of a lockout, in milliseconds: one hour.
    package static let period: Int64 = 3_600_000

    package init(failures: UInt32 = 0, inFlight: UInt32 = 0, since: Timestamp, lockedUntil: Timestamp? = nil) {
        self.failures = failures
        self.inFlight = inFlight
        self.since = since
        self.lockedUntil = lockedUntil
    }

    mutating func fail(_ count: UInt32, at time: Timestamp) {
        failures += count
        if failures >= Self.limit {
            self = PortAttempts(since: time, lockedUntil: time.adding(milliseconds: Self.period))
        }
    }
}
