public import Paxos
public import Replication

/// Defines a version's index rows, as opaque keys in byte order.
///
/// An index row is only a hint that a record may match. An index row is written when its version is accepted, which is
/// before that version is chosen, and is removed when the next version is chosen. A row for a version that was never
/// chosen may remain. Readers must confirm each index match against the record itself.
public struct IndexRules: Sendable {
    /// Returns the index rows of a version. The closure must be a pure function, because it is called again later to
    /// determine which rows to remove.
    public let rows: @Sendable (RegisterKey, Version) -> [[UInt8]]

    /// Returns the index rows that outlive their version and remain until `Store.forgetIndex` deletes them. These
    /// long-lived rows are derived from a version's index rows when the next version no longer has those rows, or when
    /// a version that this node missed is added to the history.
    public let lasting: @Sendable ([[UInt8]]) -> [[UInt8]]

    /// Whether the history keeps all versions of a register. For a register whose full history is not kept, the history
    /// keeps only the chosen version that precedes the most recently accepted one. Readers see the preceding version
    /// until the most recently accepted version is known to be chosen.
    public let keepsHistory: @Sendable (RegisterKey) -> Bool

    /// The rows that are written after their version has been acknowledged, or `nil` if there are none.
    public let deferred: DeferredRows?

    public init(
        deferred: DeferredRows? = nil,
        lasting: @escaping @Sendable ([[UInt8]]) -> [[UInt8]] = { _ in [] },
        keepsHistory: @escaping @Sendable (RegisterKey) -> Bool = { _ in true },
        _ rows: @escaping @Sendable (RegisterKey, Version) -> [[UInt8]]
    ) {
        self.deferred = deferred
        self.lasting = lasting
        self.keepsHistory = keepsHistory
        self.rows = rows
    }

    /// Rules that produce no index rows.
    public static let none = IndexRules { _, _ in [] }
}
