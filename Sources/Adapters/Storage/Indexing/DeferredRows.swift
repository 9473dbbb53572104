public import Paxos
public import Replication

/// Defines the index rows that `IndexBacklog` writes in large batches, after their versions have been acknowledged.
///
/// Only `Store.index` sees such a row before it is written.
public struct DeferredRows: Sendable {
    /// The first bytes of all deferred rows, and of no others.
    let prefix: [UInt8]
    /// Calls the closure with each row of a version. It must be a pure function.
    private let forEachRow: @Sendable (RegisterKey, Version, ([UInt8]) -> Void) -> Void

    public init(prefix: [UInt8], _ forEachRow: @escaping @Sendable (RegisterKey, Version, ([UInt8]) -> Void) -> Void) {
        self.prefix = prefix
        self.forEachRow = forEachRow
    }

    func rows(_ key: RegisterKey, _ version: Version) -> [[UInt8]] {
        var rows: [[UInt8]] = []
        forEachRow(key, version) { rows.append($0) }
        return rows
    }

    /// Returns the changes that these writes make to the deferred rows.
    func changes(of writes: [StoreWrite]) -> SortedIndexChanges {
        var changes = IndexChanges()
        for write in writes {
            switch write {
            case .accept(let key, let row, _, _):
                forEachRow(key, row.accepted.version) { changes.put($0) }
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
