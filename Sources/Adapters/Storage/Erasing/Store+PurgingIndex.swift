import Algorithms
import Dispatch
import Paxos
import Replication
import Synchronization

/// Removes the rows of erased data from the index's files.
///
/// Only a version says which rows it had. So the write that erases it lists those rows in `meta`, until the next purge.
extension Store {
    private static let rowsAtOnce: Int = 200_000

    /// Lists the rows that a version loses by being rewritten.
    func listErasedRows(of old: Version, nowIn new: Version, _ key: RegisterKey, in batch: borrowing WriteBatch) {
        let kept: [[UInt8]] = rules.rows(key, new)
        for row in rules.rows(key, old) where !kept.contains(row) && !rules.outlivesErasure(row) {
            batch.put(.meta, MetaKey.erasedRow(row, of: key), [])
        }
    }

    /// Removes the listed rows, except those that their register still has. Returns `false` if it had to give up.
    func purgeIndex(_ database: OpenDatabase) throws -> Bool {
        index.rebuilding.wait()
        var next: [UInt8]? = MetaKey.erasedRows
        while let first = next {
            // A row that is listed again meanwhile must not leave the list.
            let isDone: Bool = try erasing.withLock { _ in
                let listed = try database.keys(
                    of: .meta,
                    prefix: MetaKey.erasedRows,
                    from: first,
                    limit: Self.rowsAtOnce
                )
                next = listed.last.map { $0 + [0] }
                guard !listed.isEmpty else { return true }
                let rows: [(key: RegisterKey, row: [UInt8])] = try listed.map(MetaKey.erasedRow)
                guard !index.isStopped, !rows.contains(where: \.row.isEmpty) || index.mergeAll(),
                    index.remove({ unneeded(rows) })
                else { return false }
                let batch = WriteBatch(database)
                for key in listed { batch.delete(.meta, key) }
                try write(batch, to: database)
                return true
            }
            guard isDone else { return false }
        }
        return true
    }

    private func unneeded(_ listed: [(key: RegisterKey, row: [UInt8])]) -> [[UInt8]] {
        listed.chunked(on: \.key).flatMap { key, rows in
            var unneeded: Set<[UInt8]> = Set(rows.map(\.row))
            if let shown = chosenVersion(key)?.version { unneeded.subtract(rules.rows(key, shown)) }
            var page: [Version] = history(key)
            while let last = page.last, !unneeded.isEmpty {
                for version in page { unneeded.subtract(rules.lasting(rules.rows(key, version))) }
                page = history(key, from: last.number + 1)
            }
            return unneeded
        }.sorted { $0.precedes($1) }
    }
}
