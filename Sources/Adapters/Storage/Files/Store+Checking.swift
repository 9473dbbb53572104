import CTableCheck
import Synchronization

/// Finds damage in table files before a read or a compaction does, which would stop the node.
extension Store {
    /// The paths of the table files that are in use.
    package var tableFiles: [String] { database.open.tableFiles.map { layout.database + $0 } }

    /// What is wrong with a table file, or `nil` if no check has found anything.
    package var damage: String? { knownDamage.withLock { $0 } }

    /// The damage that the store in a directory last reported. This method does not open the store.
    package static func damage(at path: String) -> String? {
        try? DurableFile.read(StoreLayout(path: path).damageMarker)
    }

    /// Reads a whole table file from the disk, and returns its size. Blocks on disk I/O.
    ///
    /// - Throws: `StoreError`. If its code is `corrupted`, the store has recorded the damage.
    package func check(tableFile file: String) throws(StoreError) -> UInt64 {
        do throws(DatabaseError) {
            try Store.verify(tableFile: file)
        } catch {
            // A compaction may have replaced the file in the meantime.
            guard tableFiles.contains(file) else { return 0 }
            guard !error.isSystemRefusal || error.text.contains("Input/output error") else {
                throw StoreError(.system, error.text)
            }
            knownDamage.withLock { $0 = error.text }
            try? DurableFile.write(error.text, to: layout.damageMarker)
            throw StoreError(.corrupted, error.text)
        }
        return Directory.size(of: file)
    }

    /// Records that every table file has passed its check.
    package func noteIntact() {
        if knownDamage.withLock({ $0.take() }) != nil { try? Directory.remove(layout.damageMarker) }
    }

    static func verify(tableFile file: String) throws(DatabaseError) {
        try DatabaseError.checked { e164_check_table(file, $0) }
    }
}
