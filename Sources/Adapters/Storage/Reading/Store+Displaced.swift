public import Paxos
public import Replication

/// The displaced versions of forked registers, which a store keeps until its node has replicated them.
extension Store {
    /// Returns up to `limit` displaced versions, in no useful order.
    public func displaced(limit: Int) -> [(key: RegisterKey, version: Version)] {
        reading { database in
            var found: [(key: RegisterKey, version: Version)] = []
            let rows = RowIterator(database, .meta, from: DisplacedRow.keys, to: DisplacedRow.keysEnd)
            while found.count < limit, rows.isValid {
                found.append(try DisplacedRow.decode(key: rows.key, value: rows.value))
                rows.next()
            }
            try rows.check()
            return found
        }
    }
}
