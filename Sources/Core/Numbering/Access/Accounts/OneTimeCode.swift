/// The salted hash of a code that was sent to a user to set a password or verify a contact.
///
/// A one-time code expires after its lifetime, after its first use, or after five wrong attempts. The attempts are
/// counted in the user's record. The code has only 40 bits, and every carrier's node stores its hash. A deliberately
/// slow hash function makes trying every possible code take thousands of years of processor time. See
/// `docs/concepts/ACCOUNTS.md`.
package struct OneTimeCode: Hashable, Sendable {
    /// What the code is for.
    package enum Purpose: String, CaseIterable, Sendable {
        /// The code was sent with an invitation from another user.
        case invitation
        /// The code lets a user reset a forgotten password.
        case passwordReset
        /// The code verifies a subscriber's contact address.
        case contact
    }

    package var purpose: Purpose
    /// The salt, parameters and hash, in a format defined by the hasher.
    package var hash: [UInt8]
    package var expiresAt: Timestamp
    /// The number of attempts remaining.
    package var triesLeft: UInt8

    /// How long a code is valid, in milliseconds.
    package static let lifetime: Int64 = 600_000
    /// How long the invitation to an account that was never used is valid, in milliseconds. Nobody is waiting for that
    /// code, so it lasts over a weekend.
    package static let firstInvitationLifetime: Int64 = 3 * 86_400_000
    /// The maximum number of attempts.
    package static let tries: UInt8 = 5
    /// The minimum time between two codes for the same user, in milliseconds. This minimum interval prevents anyone
    /// from flooding an inbox or phone with codes.
    package static let interval: Int64 = 60_000

    package init(purpose: Purpose, hash: [UInt8], expiresAt: Timestamp, triesLeft: UInt8 = Self.tries) {
        self.purpose = purpose
        self.hash = hash
        self.expiresAt = expiresAt
        self.triesLeft = triesLeft
    }

    /// Whether the code is still valid at `now`.
    package func isUsable(at now: Timestamp) -> Bool {
        triesLeft > 0 && now < expiresAt
    }

    /// Returns when a new code can replace this one, or `nil` if it can at `now`.
    func replacementDelay(at now: Timestamp) -> Timestamp? {
        // The time of issue is not stored, but a code with more than the usual lifetime left is a first invitation. The
        // interval is added as a margin for differences between clocks.
        let isLong = purpose == .invitation && expiresAt > now.adding(milliseconds: Self.lifetime + Self.interval)
        let lifetime = isLong ? Self.firstInvitationLifetime : Self.lifetime
        let next = expiresAt.adding(milliseconds: Self.interval - lifetime)
        return now < next ? next : nil
    }
}
