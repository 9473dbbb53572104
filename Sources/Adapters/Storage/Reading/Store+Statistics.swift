/// Inexpensive estimates for the status page and metrics.
extension Store {
    /// The approximate number of registers in this store.
    public var approximateKeyCount: UInt64 { estimatedRows(.register) }

    /// The approximate number of stored versions, both current and replaced.
    public var approximateVersionCount: UInt64 { estimatedRows(.register) + estimatedRows(.history) }

    /// The database's memory use in bytes, which covers the newest rows, cached blocks and open files.
    public var memoryUse: Int {
        let database = database.open
        return ColumnFamily.allCases.reduce(database.cacheBytes) { sum, family in
            sum + Int(database.property("rocksdb.size-all-mem-tables", of: family))
                + Int(database.property("rocksdb.estimate-table-readers-mem", of: family))
        }
    }

    /// The size of the table files on disk in bytes, excluding logs.
    public var diskUse: UInt64 { database.open.fileBytes }

    /// RocksDB's statistics on writes, syncs and stalls, for diagnosing a slow disk.
    public var diagnosis: String { database.open.text("rocksdb.dbstats") ?? "" }

    private func estimatedRows(_ family: ColumnFamily) -> UInt64 {
        database.open.property("rocksdb.estimate-num-keys", of: family)
    }
}
