/// A porting PIN as stored in a number's record. Anyone who provides the PIN can port the number once.
///
/// Every carrier's node stores the number's record, so the PIN is stored as a slow salted hash. A node operator could
/// still brute-force a short PIN, which is why the porting policy controls whether short PINs are allowed. Source:
/// rules K1 to K3 of `docs/reference/PORT-RULES.md`; RFC 9154, sections 4 and 5.
public struct PortingPIN: Hashable, Sendable {
    /// How the PIN was created.
    @nonexhaustive(warn)
    public enum Kind: String, CaseIterable, Sendable {
        /// The registry generated the PIN from 60 random bits.
        case generated
        /// A user chose the PIN, which has 6 to 12 digits.
        case chosen
    }

    /// The salt, parameters and hash, in a format defined by the hasher.
    package var hash: [UInt8]
    package var kind: Kind
    /// When the PIN was generated or set.
    package var setAt: Timestamp
    /// When the PIN expires.
    package var expiresAt: Timestamp

    package init(hash: [UInt8], kind: Kind, setAt: Timestamp, expiresAt: Timestamp) {
        self.hash = hash
        self.kind = kind
        self.setAt = setAt
        self.expiresAt = expiresAt
    }

    /// Whether the PIN is still valid at `now`.
    package func isUsable(at now: Timestamp) -> Bool {
        now < expiresAt
    }
}
