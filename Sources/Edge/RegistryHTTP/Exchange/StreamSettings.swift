/// The limits and intervals of event streams and downloads.
public struct StreamSettings: Sendable {
    /// The maximum number of concurrent API event streams. The console's live pages have a separate limit of the same
    /// size.
    public var maximumCount = 128
    /// The maximum number of concurrent exports and CSV reports. Each download holds a page of records in memory.
    public var maximumExports = 16
    /// The maximum number of concurrent snapshot downloads. Compressing a snapshot keeps one CPU core busy.
    public var maximumSnapshots = 4
    /// The maximum time between writes to a stream, so that the node and the client each notice a broken connection.
    /// It must stay below proxies' usual timeouts: 50 seconds in Debian's HAProxy, and 60 in nginx.
    public var heartbeat: Duration = .seconds(15)
    /// The polling interval while the feed is idle.
    public var pause: Duration = .milliseconds(100)
    /// How often the API key or session of a stream or download is checked again.
    public var credentialInterval: Duration = .seconds(1)
    /// The maximum duration of a stream. The client then reconnects.
    public var lifetime: Duration = .seconds(3_600)
    /// The maximum number of changes held in memory for one stream.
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
