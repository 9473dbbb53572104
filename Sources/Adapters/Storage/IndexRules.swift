public import Paxos
public import Replication

/// Defines a version's index rows, as opaque keys in byte order.
///
/// An index row is a hint. It appears with the acceptance, before the version is chosen, and is removed when its
/// successor is chosen. A row for a version that was never chosen may remain. Readers must check the record itself.
public struct IndexRules: Sendable {
    /// Returns the index rows of a version. This must be a pure function, because it is called again to remove the
    /// rows.
    public let rows: @Sendable (RegisterKey, Version) -> [[UInt8]]

    /// Rows that remain until `Store.forgetIndex`. They are derived from a version's rows when its successor lacks
    /// them, or when a missed version is added to the history.
    public let lasting: @Sendable ([[UInt8]]) -> [[UInt8]]

    /// Whether the history keeps all versions of a register. If not, it keeps only the last version chosen before the
    /// current acceptance, which readers see until that acceptance is known to be chosen.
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
