public import Paxos
public import Replication

/// Defines a version's index rows, as opaque keys in byte order.
///
/// An index row is a hint. It appears with the acceptance, before the version is chosen, and is removed when its
/// successor is chosen. A row for a version that was never chosen may remain. Readers must check the record itself.
public struct IndexRules: Sendable {
    /// Depends on its arguments only: it must give the same rows when they are to be removed.
    public let rows: @Sendable (RegisterKey, Version) -> [[UInt8]]

    /// Rows that remain until `Store.forgetIndex`. They are derived from a version's rows when its successor lacks
    /// them, or when a missed version is added to the history.
    public let lasting: @Sendable ([[UInt8]]) -> [[UInt8]]

    /// Whether the history keeps all versions of a register. Of others it keeps the last one that was chosen before an
    /// acceptance, which is what is shown until that acceptance is known to be chosen.
    public let keepsHistory: @Sendable (RegisterKey) -> Bool

    public init(
        lasting: @escaping @Sendable ([[UInt8]]) -> [[UInt8]] = { _ in [] },
        keepsHistory: @escaping @Sendable (RegisterKey) -> Bool = { _ in true },
        _ rows: @escaping @Sendable (RegisterKey, Version) -> [[UInt8]]
    ) {
        self.lasting = lasting
        self.keepsHistory = keepsHistory
        self.rows = rows
    }

    /// No index at all.
    public static let none = IndexRules { _, _ in [] }
}
