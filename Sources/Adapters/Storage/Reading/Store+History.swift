public import Paxos
public import Replication

extension Store {
    /// Returns up to `limit` chosen versions of a register in ascending order, from `first` through `last`. The current
    /// version is included if it is in the range. Versions that this node missed are omitted.
    public func history(
        _ key: RegisterKey,
        from first: UInt64 = 1,
        through last: UInt64 = .max,
        limit: Int = 1_000
    ) -> [Version] {
        guard first <= last else { return [] }
        return reading { database in
            // Read the current version first. If a write moves that version into the history in the meantime, the
            // history scan still finds it.
            let latest = try chosenVersion(key, database)?.version
            var versions: [Version] = try database.history(key, first...last, limit: limit)
            if let latest, (first...last).contains(latest.number), versions.count < limit,
                latest.number > versions.last?.number ?? 0
            {
                versions.append(latest)
            }
            return versions
        }
    }
}

extension OpenDatabase {
    /// Returns the rows of `history`, which lacks a register's current version.
    func history(_ key: RegisterKey, _ numbers: ClosedRange<UInt64>, limit: Int) throws -> [Version] {
        var versions: [Version] = []
        let (first, last) = (HistoryRow.key(key, numbers.lowerBound), HistoryRow.key(key, numbers.upperBound))
        let rows = RowIterator(self, .history, from: first, to: last + [0])
        while versions.count < limit, rows.isValid {
            versions.append(try HistoryRow.decode(rows.value, number: try HistoryRow.number(rows.key)))
            rows.next()
        }
        try rows.check()
        return versions
    }
}
