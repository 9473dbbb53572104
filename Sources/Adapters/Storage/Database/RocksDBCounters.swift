import CRocksDB

/// RocksDB's thread-local performance counters, which count every key comparison and every block read.
enum RocksDBCounters {
    /// Disables the counters, which are unused and cost a tenth of a bulk order's time. The setting is per thread, and
    /// a dispatch queue's thread can change, so it must be repeated.
    static func switchOff() {
        rocksdb_set_perf_level(CInt(rocksdb_disable))
    }
}
