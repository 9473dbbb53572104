public import Paxos
public import Replication

/// Defines the index rows that `IndexBacklog` writes in large batches, after their versions have been acknowledged.
///
/// Only `Store.index` sees such a row before it is written. Both closures must be pure functions.
public struct DeferredRows: Sendable {
    public typealias Rows = @Sendable (RegisterKey, Version) -> [[UInt8]]

    /// The first bytes of all deferred rows, and of no others.
    let prefix: [UInt8]
    /// Returns the rows to write for a version. Several registers may share a row.
    let written: Rows
    /// Returns the rows to delete when a register no longer has the version. They include the rows that earlier
    /// releases wrote for it, and no shared ones.
    let owned: Rows

    public init(prefix: [UInt8], written: @escaping Rows, owned: @escaping Rows) {
        self.prefix = prefix
        self.written = written
        self.owned = owned
    }

    /// Returns the changes that these writes make to the deferred rows.
    func changes(of writes: [StoreWrite]) -> SortedIndexChanges {
        var changes = IndexChanges()
        for write in writes {
            switch write {
            case .accept(let key, let row, _, _):
                for row in written(key, row.accepted.version) { changes.put(row) }
            case .chosen(let key, let row, let previous?):
                let old = owned(key, previous)
                let kept = old.isEmpty ? [] : owned(key, row.accepted.version)
                for row in old where !kept.contains(row) { changes.delete(row) }
            default:
                break
            }
        }
        return changes.sorted()
    }
}
