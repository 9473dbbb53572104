/// A store's resource limits.
public struct StoreOptions: Hashable, Sendable {
    /// Cache size in bytes for blocks read from disk, including their indexes and filters. The cache is allocated on
    /// demand, so a node with few records uses little memory. On a node with 10 million records, the cache holds all
    /// indexes and filters plus the blocks in use.
    public var blockCacheBytes: Int
    /// The size of one column family's write buffer, in bytes. New rows stay in this buffer until they are flushed to a
    /// file.
    public var writeBufferBytes: Int
    /// The total size of the write buffers of all column families, in bytes.
    public var writeBuffersBytes: Int
    /// The number of queued writes at which the node should reject new work. See `Store.hasRoom`.
    public var queueLimit: Int
    /// The maximum number of accepted values that can be marked as chosen in memory but not yet on disk. After a crash,
    /// the node has to settle any values that were marked only in memory again.
    public var markLimit: Int
    /// The number of recent replication log positions that are also kept in memory. The number should be large enough
    /// to cover all changes that a fully loaded node makes between two requests from a peer.
    public var feedTail: Int
    /// The number of changes whose index rows are written at once. Writes wait if twice as many are only in memory, and a
    /// start after a crash derives them again.
    public var indexBatch: Int
    /// The size of the index's table files, before compression. Removing a row rewrites its file.
    public var indexFileBytes: Int
    /// The first letter of the registers that most requests read, and whose views are therefore kept in memory.
    public var hotKind: UInt8?
    /// The amount of free space, in bytes, below which the disk counts as nearly full.
    public var diskReserveBytes: UInt64
    /// The maximum number of table files to keep open, or `nil` for no limit. Closed files are reopened when they are
    /// read.
    public var openFileLimit: Int?

    public init(
        blockCacheBytes: Int = 256 << 20,
        writeBufferBytes: Int = 32 << 20,
        writeBuffersBytes: Int = 64 << 20,
        queueLimit: Int = 65_536,
        markLimit: Int = 8_192,
        feedTail: Int = 65_536,
        indexBatch: Int = 65_536,
        indexFileBytes: Int = 2 << 20,
        hotKind: UInt8? = nil,
        diskReserveBytes: UInt64 = 256 << 20,
        openFileLimit: Int? = nil
    ) {
        precondition(queueLimit > 0, "the queue limit must be positive")
        precondition(indexBatch > 0 && indexFileBytes > 0, "a table file needs at least one row")
        self.blockCacheBytes = blockCacheBytes
        self.writeBufferBytes = writeBufferBytes
        self.writeBuffersBytes = writeBuffersBytes
        self.queueLimit = queueLimit
        self.markLimit = markLimit
        self.feedTail = feedTail
        self.indexBatch = indexBatch
        self.indexFileBytes = indexFileBytes
        self.hotKind = hotKind
        self.diskReserveBytes = diskReserveBytes
        self.openFileLimit = openFileLimit
    }

    /// The queue length at which `Store.enqueue` stops the process because `queueLimit` was ignored.
    var queueOverflow: Int { queueLimit * 4 }
}
