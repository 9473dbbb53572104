/// The store's tables. The raw values are indexes into the list of handles. Only the names are stored on disk.
enum ColumnFamily: Int, CaseIterable, Sendable {
    /// Required by RocksDB, and empty.
    case `default`
    /// Metadata about the store itself. See `MetaKey`.
    case meta
    /// Maps a register key to the value that this node accepted. See `RegisterRow`.
    case register
    /// Maps a feed position to the acceptance at that position. See `FeedRow`.
    case feed
    /// Maps a key and a version number to a chosen version that has been replaced. See `HistoryRow`.
    case history
    /// The rows of `IndexRules`, without values.
    case index

    var name: String {
        switch self {
        case .default: "default"
        case .meta: "meta"
        case .register: "register"
        case .feed: "feed"
        case .history: "history"
        case .index: "index"
        }
    }
}
