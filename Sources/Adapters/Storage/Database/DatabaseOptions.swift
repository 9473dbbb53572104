import CRocksDB

/// RocksDB's settings, with the reason for each. The settings are needed only while opening the database, because
/// RocksDB copies them.
struct DatabaseOptions: ~Copyable {
    /// The options for the database itself and for column families that have no special settings.
    let general: OpaquePointer
    /// The options for the `register` column family, which has a Bloom filter and stores each kind of record in
    /// separate files.
    let register: OpaquePointer
    /// The options for the `feed` column family, which has a smaller first level.
    let feed: OpaquePointer

    /// Builds the options. If `creating` is true, a new database is created. If `creating` is false, a missing database
    /// is an error.
    ///
    /// One LRU cache for all column families bounds the memory used by reads. Indexes and filters are kept in its
    /// high-priority pool, so memory does not grow with the number of records.
    init(
        _ options: StoreOptions,
        cache: OpaquePointer,
        creating: Bool,
        pausesCompactions: Bool
    ) throws(DatabaseError) {
        guard let plain = rocksdb_options_create() else { throw DatabaseError("out of memory") }
        defer { rocksdb_options_destroy(plain) }

        rocksdb_options_set_create_if_missing(plain, creating ? 1 : 0)
        rocksdb_options_set_error_if_exists(plain, creating ? 1 : 0)
        DatabaseOptions.setSafety(plain)
        DatabaseOptions.setMemory(plain, options)
        DatabaseOptions.setDisk(plain)
        if let limit = options.openFileLimit {
            rocksdb_options_set_max_open_files(plain, Int32(clamping: limit))
            // Use few cache shards. Each shard rounds up its share of the open file limit, so the default of 64 shards
            // would exceed a small limit.
            rocksdb_options_set_table_cache_numshardbits(plain, 2)
        }
        rocksdb_options_set_disable_auto_compactions(plain, pausesCompactions ? 1 : 0)
        DatabaseOptions.setDiagnosis(plain)

        let general = try DatabaseOptions.copy(
            plain,
            with: [Self.noResume, Self.boundedMerges] + [Self.fixedManifestLimit].filter(Self.isKnown)
        )
        let register = try DatabaseOptions.copy(general, with: [Self.filesOfOneKind, Self.sortedInserts])
        // Only the `register` column family needs a Bloom filter. Allocating a number for the first time looks up a
        // register that does not exist, and the filter avoids a disk read for that lookup. Reads of `meta` and `feed`
        // hit existing rows, and the others are scanned.
        DatabaseOptions.setTable(general, cache: cache, filterBitsPerKey: nil)
        DatabaseOptions.setTable(register, cache: cache, filterBitsPerKey: 10)
        // Give the memtable a Bloom filter too. The filter uses a sixteenth of the write buffer and avoids most
        // searches of the memtable's skip list.
        rocksdb_options_set_memtable_whole_key_filtering(register, 1)
        rocksdb_options_set_memtable_prefix_bloom_size_ratio(register, 1.0 / 16)
        guard let feed = rocksdb_options_create_copy(general) else { throw DatabaseError("out of memory") }
        // Keep the replication log's first level small. The log's rows take only about ten bytes each on disk, and
        // deleting an old row makes a compaction rewrite that row's whole level.
        rocksdb_options_set_max_bytes_for_level_base(feed, 8 << 20)
        self.feed = feed
        self.general = general
        self.register = register
    }

    deinit {
        rocksdb_options_destroy(general)
        rocksdb_options_destroy(register)
        rocksdb_options_destroy(feed)
    }

    func forFamily(_ family: ColumnFamily) -> OpaquePointer {
        switch family {
        case .register: register
        case .feed: feed
        case .default, .meta, .history, .lists, .notes, .formerIndex: general
        }
    }

    // MARK: - Parts

    private static func setSafety(_ options: OpaquePointer) {
        // Tolerate an incomplete record at the end of the write-ahead log, because such a record is normal after a
        // crash and was never acknowledged. RocksDB's default mode would also stop silently at a bad record in the
        // middle and drop healthy commits after it (safety rule 19).
        rocksdb_options_set_wal_recovery_mode(options, Int32(rocksdb_tolerate_corrupted_tail_records_recovery))
        // Stop all writes as soon as background work finds corruption, rather than noticing it much later (safety rule
        // 20).
        rocksdb_options_set_paranoid_checks(options, 1)
        // A recycled write-ahead log file could end in old, well-formed records, so the selected recovery mode requires
        // new files.
        rocksdb_options_set_recycle_log_file_num(options, 0)
        // RocksDB's manifest records the first and last key of every file that it has ever listed, and an index key can
        // contain a person's name. A manifest size limit of 1 byte makes RocksDB start a new manifest whenever its
        // files change, which removes the keys of deleted files.
        rocksdb_options_set_max_manifest_file_size(options, 1)
    }

    private static func setMemory(_ options: OpaquePointer, _ store: StoreOptions) {
        // Large write buffers produce fewer files on level 0. With three write buffers, writes can continue while one
        // buffer is being flushed.
        rocksdb_options_set_write_buffer_size(options, store.writeBufferBytes)
        rocksdb_options_set_max_write_buffer_number(options, 3)
        // Limit the total size of the write buffers across all column families, because an idle node keeps the memory
        // that its buffers once used.
        rocksdb_options_set_db_write_buffer_size(options, store.writeBuffersBytes)
        // Only one thread writes, so supporting concurrent inserts would only add overhead.
        rocksdb_options_set_allow_concurrent_memtable_write(options, 0)
    }

    private static func setDisk(_ options: OpaquePointer) {
        // Allow one flush and one compaction at a time, because a node may have only two CPU cores, which must also
        // serve requests.
        rocksdb_options_set_max_background_jobs(options, 2)
        // Derive the size of each level from the last level, so that disk use is about 1.1 times the size of the data
        // instead of up to 2 times.
        rocksdb_options_set_level_compaction_dynamic_level_bytes(options, 1)
        // The first level matches the size of level 0 and has small files. New rows are spread across all keys, so each
        // compaction rewrites the whole first level. At RocksDB's default first-level size of 256 MB, each compaction
        // would rewrite a million records.
        rocksdb_options_set_max_bytes_for_level_base(options, 32 << 20)
        rocksdb_options_set_target_file_size_base(options, 8 << 20)
        // Use larger files in deeper levels, because each open file needs a file descriptor.
        rocksdb_options_set_target_file_size_multiplier(options, 2)
        // LZ4 is cheap and halves the size of records. Use LZ4 at every level, because only then can a file that
        // overlaps no other move down without being rewritten. Moving a file without rewriting it is common for the
        // replication log, and for data that is imported or copied in numerical order.
        rocksdb_options_set_compression(options, Int32(rocksdb_lz4_compression))
        // Write files out incrementally, so that the final sync of a file does not delay syncs of the write-ahead log.
        rocksdb_options_set_bytes_per_sync(options, 1 << 20)
        // Allow read-ahead. The records for one page of a search are close together, and without read-ahead each record
        // would need its own disk read.
        rocksdb_options_set_advise_random_on_open(options, 0)
        // Limit the size of the write-ahead log, which a restart must replay at about 70 MB per second.
        rocksdb_options_set_max_total_wal_size(options, 64 << 20)
        // The node should never start a child process, but if it does, the child must not inherit the database's open
        // files.
        rocksdb_options_set_is_fd_close_on_exec(options, 1)
    }

    private static func setDiagnosis(_ options: OpaquePointer) {
        // Limit RocksDB's own LOG files to warnings, and to four files of 4 MB.
        rocksdb_options_set_info_log_level(options, 2)
        rocksdb_options_set_max_log_file_size(options, 4 << 20)
        rocksdb_options_set_keep_log_file_num(options, 4)
        // Disable periodic statistics, both in the log and in memory.
        rocksdb_options_set_stats_dump_period_sec(options, 0)
        rocksdb_options_set_stats_persist_period_sec(options, 0)
    }

    private static func setTable(_ options: OpaquePointer, cache: OpaquePointer, filterBitsPerKey: Double?) {
        guard let table = rocksdb_block_based_options_create() else { return }
        defer { rocksdb_block_based_options_destroy(table) }
        rocksdb_block_based_options_set_block_cache(table, cache)
        rocksdb_block_based_options_set_cache_index_and_filter_blocks(table, 1)
        rocksdb_block_based_options_set_cache_index_and_filter_blocks_with_high_priority(table, 1)
        // Level 0 is searched on every read, so pin its indexes.
        rocksdb_block_based_options_set_pin_l0_filter_and_index_blocks_in_cache(table, 1)
        // Split indexes and filters into block-sized partitions. Without partitioning, the index and filter take a
        // megabyte per file, and a single lookup would have to read that megabyte on a cache miss.
        rocksdb_block_based_options_set_index_type(
            table,
            Int32(rocksdb_block_based_table_index_type_two_level_index_search)
        )
        rocksdb_block_based_options_set_partition_filters(table, 1)
        // Use twice RocksDB's default block size. An 8 KB block holds about 12 records, and the index is half as large.
        rocksdb_block_based_options_set_block_size(table, 8 << 10)
        rocksdb_block_based_options_set_format_version(table, 5)
        // Use XXH3, because Debian's build of RocksDB computes CRC32C without hardware acceleration.
        rocksdb_block_based_options_set_checksum(table, 4)
        if let filterBitsPerKey {
            // The Bloom filter has a false positive rate of 1%. RocksDB's table options take ownership of the filter
            // policy.
            let filter = rocksdb_filterpolicy_create_bloom_full(filterBitsPerKey)
            rocksdb_block_based_options_set_filter_policy(table, filter)
        }
        rocksdb_options_set_block_based_table_factory(options, table)
    }

    // MARK: - Settings that the C interface has no function for

    /// Prevents RocksDB from resuming writes automatically after an error (safety rule 22).
    private static let noResume = "max_bgerror_resume_count=0"
    /// Limits the input of one compaction to 200 MB, or 25 first-level files. Without this limit, one compaction can
    /// rewrite most of a store, block all other compactions for minutes and need more space than `CompactionPause`
    /// reserves.
    private static let boundedMerges = "ignore_max_compaction_bytes_for_input=false"
    /// Keeps RocksDB 10.9 and later from raising the manifest size limit, which would leave erased keys on disk.
    /// Earlier versions never raise the limit, and reject this setting.
    private static let fixedManifestLimit = "max_manifest_space_amp_pct=0"
    /// Starts a new table file whenever the first letter of the key changes. Otherwise, a file with both a block and a
    /// carrier would span the keys of all numbers, and no file of numbers could move to a deeper level without being
    /// rewritten.
    private static let filesOfOneKind = "sst_partitioner_factory={id=SstPartitionerFixedPrefixFactory;length=1}"
    /// Makes RocksDB start the memtable search for a new row's position at the previously inserted row with the same
    /// first byte, instead of at the top of the skip list. `BatchBuilder` sorts its rows, so the previous row is the
    /// nearest one. Do not use this setting for a column family with range deletions, because RocksDB would share the
    /// saved position between two different skip lists.
    private static let sortedInserts = "memtable_insert_with_hint_prefix_extractor=rocksdb.FixedPrefix.1"

    /// Whether the installed version of RocksDB has a setting.
    private static func isKnown(_ setting: String) -> Bool {
        guard let defaults = rocksdb_options_create() else { preconditionFailure("out of memory") }
        defer { rocksdb_options_destroy(defaults) }
        guard let changed = try? DatabaseOptions.copy(defaults, with: [setting]) else { return false }
        rocksdb_options_destroy(changed)
        return true
    }

    private static func copy(_ options: OpaquePointer, with settings: [String]) throws(DatabaseError) -> OpaquePointer {
        guard let result = rocksdb_options_create() else { throw DatabaseError("out of memory") }
        do {
            try DatabaseError.checked { message in
                rocksdb_get_options_from_string(options, settings.joined(separator: ";"), result, message)
            }
        } catch {
            rocksdb_options_destroy(result)
            throw error
        }
        return result
    }
}
