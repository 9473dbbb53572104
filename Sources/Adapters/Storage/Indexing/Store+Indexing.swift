import Paxos
import Replication

extension Store {
    /// The number of changes whose deferred index rows are still only in memory.
    public var indexBacklog: Int { backlog?.count ?? 0 }

    /// Writes the deferred index rows of everything that has been queued. Blocks on disk I/O.
    public func catchUpIndex() {
        queue.waitForWrites()
        backlog?.catchUp {}
    }

    /// Rebuilds the backlog that a crash lost, from the part of the replication log after the cursor.
    func recoverBacklog() {
        guard let backlog else { return }
        reading { database in
            let last = applied.lastPosition
            let stored = try database.get(.meta, MetaKey.indexedThrough) { try $0.map(MetaKey.number) }
            var cursor = min(stored ?? last, last)
            let batch = WriteBatch(database)
            batch.put(.meta, MetaKey.indexedThrough, [UInt8](ordered: cursor))
            try database.write(batch, synced: false)
            while cursor < last {
                let rows = try storedFeedRows(at: cursor + 1...last, limit: 1_024, database).found
                let keys = rows.map(\.row.key)
                let registers = zip(keys, try registers(keys, database))
                backlog.append(registers.flatMap { key, row in row.map { writes(leadingTo: $0, of: key) } ?? [] })
                cursor = rows.last?.position ?? last
            }
        }
    }

    /// Returns writes that give the index the rows of a register's accepted and chosen versions.
    private func writes(leadingTo row: StoredRegister, of key: RegisterKey) -> [StoreWrite] {
        let accept = StoreWrite.accept(key, row, replacing: 0, settledBase: nil)
        guard row.accepted.version.number > 1, let chosen = chosenVersion(key)?.version else { return [accept] }
        let shown = StoredRegister(
            accepted: Accepted(ballot: row.accepted.ballot, version: chosen),
            feedSequence: row.feedSequence
        )
        // The rows of still earlier versions may remain, which does no harm to hints.
        let previous = history(key, from: max(1, chosen.number - 1), through: chosen.number - 1).first
        return [.chosen(key, shown, previous: previous), .accept(key, shown, replacing: 0, settledBase: nil), accept]
    }
}
