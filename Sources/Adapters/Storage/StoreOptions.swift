/// A store's resource limits.
public struct StoreOptions: Hashable, Sendable {
    /// Cache size in bytes for blocks read from disk, including their indexes and filters. Allocated on demand: a node
    /// with few records stays small, and one with 10 million keeps all indexes and filters plus the blocks in use.
    public var blockCacheBytes: Int
    /// Memory for one column family's newest rows before they go to a file, in bytes.
    public var writeBufferBytes: Int
    /// Memory for the newest rows of all column families together, in bytes.
    public var writeBuffersBytes: Int
    /// The number of queued writes at which the node should reject new work. See `Store.hasRoom`.
    public var queueLimit: Int
    /// The maximum number of chosen acceptances that are marked only in memory. After a crash, they are settled again.
    public var markLimit: Int
    /// How many of the newest feed positions are also kept in memory: enough for the time between a peer's pulls at
    /// full load.
    public var feedTail: Int
    /// The amount of free space, in bytes, below which the disk counts as nearly full.
    public var diskReserveBytes: UInt64
    /// How many table files stay open, or `nil` for all. The others are reopened when they are read.
    public var openFileLimit: Int?

    public init(
        blockCacheBytes: Int = 256 << 20,
        writeBufferBytes: Int = 32 << 20,
        writeBuffersBytes: Int = 64 << 20,
        queueLimit: Int = 65_536,
        markLimit: Int = 8_192,
        feedTail: Int = 65_536,
        diskReserveBytes: UInt64 = 256 << 20,
        openFileLimit: Int? = nil
    ) {
        precondition(queueLimit > 0, "the queue limit must be positive")
        self.blockCacheBytes = blockCacheBytes
        self.writeBufferBytes = writeBufferBytes
        self.writeBuffersBytes = writeBuffersBytes
        self.queueLimit = queueLimit
        self.markLimit = markLimit
        self.feedTail = feedTail
        self.diskReserveBytes = diskReserveBytes
        self.openFileLimit = openFileLimit
    }

    /// The queue length at which `Store.enqueue` stops the process because `queueLimit` was ignored.
    var queueOverflow: Int { queueLimit * 4 }
}
