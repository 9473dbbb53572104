/// The store's tables. The raw values are indexes into the list of RocksDB column family handles. Only the column
/// family names are stored on disk, not the raw values.
enum ColumnFamily: Int, CaseIterable, Sendable {
    /// RocksDB requires this column family, but the store leaves it empty.
    case `default`
    /// Metadata about the store itself. See `MetaKey`.
    case meta
    /// Maps a register key to the value that this node accepted. See `RegisterRow`.
    case register
    /// Maps a position in the replication log to the version that was accepted at that position. See `FeedRow`.
    case feed
    /// Maps a register key and a version number to an earlier chosen version of that register. See `HistoryRow`.
    case history
    /// Holds the stored runs of the index. See `ListRow`.
    case lists
    /// Holds the keys of `Store+Notes.swift`.
    case notes
    /// Exists only in format 1. See `FormatChange`.
    case formerIndex

    /// The families that every format has.
    static let records: [ColumnFamily] = [.default, .meta, .register, .feed, .history]

    var name: String {
        switch self {
        case .default: "default"
        case .meta: "meta"
        case .register: "register"
        case .feed: "feed"
        case .history: "history"
        case .lists: "lists"
        case .notes: "notes"
        case .formerIndex: "index"
        }
    }
}
