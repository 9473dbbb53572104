/// The paths in a store's directory.
struct StoreLayout: Sendable {
    /// The directory itself.
    let path: String

    /// Identifies the store's owner. Written last when formatting, so a directory without it is not a store.
    var identityFile: String { path + "/identity" }

    /// The file that records how far the database has progressed. See `TailWitness`.
    var witnessFile: String { path + "/witness" }

    /// Created after a failed write, and contains the reason (safety rule 22).
    var failureMarker: String { path + "/failed" }

    /// RocksDB's own directory.
    var database: String { path + "/rocksdb" }

    /// Fails if the disk lacks space for what RocksDB writes on opening: its log's rows as a table, and some small
    /// files. RocksDB would otherwise abort the process.
    func checkRoom() throws(StoreError) {
        let needed = Directory.bytes(in: database, suffix: ".log") + StoreLayout.openingBytes
        guard let free = DiskSpace.freeBytes(at: path), free < needed else { return }
        throw .noRoom(path, free: free, needed: needed)
    }

    private static let openingBytes: UInt64 = 1 << 20

    /// Tries to write the marker that prevents the store from being opened again. This can fail if the disk has failed.
    ///
    /// - Returns: Whether the marker was written.
    @discardableResult
    func markFailed(_ reason: String) -> Bool {
        (try? DurableFile.write(reason + "\n", to: failureMarker)) != nil
    }
}
