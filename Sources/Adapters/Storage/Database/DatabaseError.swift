import CRocksDB

/// An error message from RocksDB.
struct DatabaseError: Error {
    let text: String

    init(_ text: String) {
        self.text = text
    }

    /// Another process, or another part of this one, holds the lock.
    var isLockConflict: Bool {
        text.contains("lock hold by current process")
            || text.contains("lock file") && text.contains("Resource temporarily unavailable")
    }

    /// A system error such as a permission or limit, which says nothing about the data. A missing file does not count.
    var isSystemRefusal: Bool { text.hasPrefix("IO error") && !text.contains("No such file") }

    /// Runs a call that reports its error through a `char **`, and takes ownership of that error.
    static func checked<Result>(
        _ call: (UnsafeMutablePointer<UnsafeMutablePointer<CChar>?>) -> Result
    ) throws(DatabaseError) -> Result {
        var message: UnsafeMutablePointer<CChar>?
        let result = call(&message)
        guard let message else { return result }
        defer { rocksdb_free(message) }
        throw DatabaseError(String(cString: message))
    }
}
