public import Paxos
public import Replication

/// Defines the index rows that `IndexBacklog` writes in large batches, after their versions have been acknowledged.
///
/// Only `Store.index` sees such a row before it is written.
public struct DeferredRows: Sendable {
    /// The first bytes of all deferred rows, and of no others.
    let prefix: [UInt8]
    /// Returns a version's rows. It must be a pure function.
    let rows: @Sendable (RegisterKey, Version) -> [[UInt8]]

    public init(prefix: [UInt8], _ rows: @escaping @Sendable (RegisterKey, Version) -> [[UInt8]]) {
        self.prefix = prefix
        self.rows = rows
    }

    /// Returns the changes that these writes make to the deferred rows.
    func changes(of writes: [StoreWrite]) -> SortedIndexChanges {
        var changes = IndexChanges()
        for write in writes {
            switch write {
            case .accept(let key, let row, _, _):
                for row in rows(key, row.accepted.version) { changes.put(row) }
            case .chosen(let key, let row, let previous?):
                let old = rows(key, previous)
                let kept = old.isEmpty ? [] : rows(key, row.accepted.version)
                for row in old where !kept.contains(row) { changes.delete(row) }
            default:
                break
            }
        }
        return changes.sorted()
    }
}
