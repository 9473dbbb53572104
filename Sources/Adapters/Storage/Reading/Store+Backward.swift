public import Replication

extension Store {
    /// Returns up to `limit` register keys that begin with `prefix` and sort before `end`, in descending order.
    public func registerKeys(prefix: [UInt8], before end: [UInt8], limit: Int) -> [RegisterKey] {
        reading { database in
            var found: [RegisterKey] = []
            let rows = RowIterator(database, .register, to: nil)
            rows.seek(before: end)
            while found.count < limit, rows.isValid, rows.key.starts(with: prefix) {
                found.append(try Self.registerKey(rows.key))
                rows.previous()
            }
            try rows.check()
            return found
        }
    }
}
