/// The paths in a store's directory.
struct StoreLayout: Sendable {
    /// The directory itself.
    let path: String

    /// The path of the file that identifies the store's owner. Formatting a store writes this file last, so a directory
    /// without it is not a store.
    var identityFile: String { path + "/identity" }

    /// The file that records how far the database has progressed. See `TailWitness`.
    var witnessFile: String { path + "/witness" }

    /// The path of the file that is created after a failed write and contains the reason for the failure (safety rule
    /// 22).
    var failureMarker: String { path + "/failed" }

    /// The file that exists while a table file is known to be damaged, and says how.
    var damageMarker: String { path + "/damaged" }
    /// RocksDB's own directory.
    var database: String { path + "/rocksdb" }

    /// A directory for temporary files. It is emptied at every start, because they may hold erased data.
    var scratch: String { path + "/scratch" }

    /// A table file of the index while it is being written.
    func indexFile(_ id: UInt64) -> String { scratch + "/index-\(id).sst" }

    /// The copy of the database that is being sent to a new node.
    var checkpoint: String { scratch + "/checkpoint" }

    /// The copy of a peer's database that is being received.
    var incoming: String { scratch + "/incoming" }

    /// Throws if the disk lacks space for the files that RocksDB writes when it opens: a table file with the rows from
    /// the write-ahead log, and a few small files. RocksDB would abort the process if it ran out of space.
    func checkRoom() throws(StoreError) {
        let needed = Directory.bytes(in: database, suffix: ".log") + StoreLayout.openingBytes
        guard let free = DiskSpace.freeBytes(at: path), free < needed else { return }
        throw .noRoom(path, free: free, needed: needed)
    }

    private static let openingBytes: UInt64 = 1 << 20

    /// Tries to write the marker that prevents the store from being opened again. The marker may be impossible to write
    /// if the disk itself has failed.
    ///
    /// - Returns: Whether the marker was written.
    @discardableResult
    func markFailed(_ reason: String) -> Bool {
        (try? DurableFile.write(reason + "\n", to: failureMarker)) != nil
    }

    /// Marks the store as failed, and returns the error to report.
    func failure(writing cause: String) -> StoreError { .writeFailed(path, cause: cause, isMarked: markFailed(cause)) }
}
