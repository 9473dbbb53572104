/// The limits and intervals of event streams and downloads.
public struct StreamSettings: Sendable {
    /// Event streams of the API at a time. The console's live pages have as many again.
    public var maximumCount = 128
    /// Exports and CSV reports at a time. Each holds a page of records in memory.
    public var maximumExports = 16
    /// Snapshots at a time. Each keeps a processor busy with compression.
    public var maximumSnapshots = 4
    /// The maximum time between writes, so that each end notices if the other disconnects.
    public var heartbeat: Duration = .seconds(15)
    /// The polling interval while the feed is idle.
    public var pause: Duration = .milliseconds(100)
    /// How often the key or session of a stream or download is checked again.
    public var credentialInterval: Duration = .seconds(1)
    /// The maximum duration of a stream. The client then reconnects.
    public var lifetime: Duration = .seconds(3_600)
    /// Changes that are held in memory for one stream.
    public var pageSize = 100

    public init() {}

    /// Lowers the limits so that streams and downloads leave over a third of a node's connections to other requests.
    public init(connections: Int) {
        maximumCount = min(maximumCount, connections / 4)
        maximumExports = min(maximumExports, connections / 16)
        maximumSnapshots = min(maximumSnapshots, connections / 16)
    }

    func limit(of kind: StreamKind) -> Int {
        switch kind {
        case .events, .livePages: maximumCount
        case .exports: maximumExports
        case .snapshots: maximumSnapshots
        }
    }
}
