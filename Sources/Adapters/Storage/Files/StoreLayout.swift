/// Where things are in a store's directory.
struct StoreLayout: Sendable {
    /// The directory itself.
    let path: String

    /// Says whose store it is; written last when formatting, so a directory without it is not a store.
    var identityFile: String { path + "/identity" }

    /// How far the database got, see `TailWitness`.
    var witnessFile: String { path + "/witness" }

    /// Stands here after a write failed; its text is the reason (safety rule 22).
    var failureMarker: String { path + "/failed" }

    /// RocksDB's own directory.
    var database: String { path + "/rocksdb" }

    /// Refuses a disk on which RocksDB would find no room for what it writes first: the rows of its log as a table, and some
    /// small files. It would end the process in the middle of that.
    func checkRoom() throws(StoreError) {
        let needed = Directory.bytes(in: database, suffix: ".log") + StoreLayout.openingBytes
        guard let free = DiskSpace.freeBytes(at: path), free < needed else { return }
        throw .noRoom(path, free: free, needed: needed)
    }

    private static let openingBytes: UInt64 = 1 << 20

    /// Leaves the mark that keeps the store from being opened again. Best effort: the disk may be what failed.
    ///
    /// - Returns: Whether the marker is on the disk.
    @discardableResult
    func markFailed(_ reason: String) -> Bool {
        (try? DurableFile.write(reason + "\n", to: failureMarker)) != nil
    }
}
