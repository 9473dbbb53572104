/// The part of a record's history to read.
public struct HistoryWindow: Hashable, Sendable {
    /// The window starts after this version. Use 0 to start at the oldest version.
    public var after: UInt64
    /// The maximum number of versions.
    public var limit: Int

    /// A full page of the oldest versions.
    public static let first = HistoryWindow(after: 0, limit: .max)

    public init(after: UInt64, limit: Int) {
        self.after = after
        self.limit = limit
    }
}
