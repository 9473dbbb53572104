import CRocksDB
import Glibc

/// An open RocksDB database with its column families. The database closes when the last reference is released.
///
/// The `Sendable` conformance is `@unchecked` because the handles never change and RocksDB does its own locking.
final class OpenDatabase: @unchecked Sendable {
    private let database: OpaquePointer
    /// The open families, by the raw values of `ColumnFamily`.
    private let handles: [OpaquePointer?]
    private let cache: OpaquePointer
    private let reading: OpaquePointer
    private let writing: OpaquePointer
    private let syncing: OpaquePointer
    /// The settings of `lists`, which a table file for it must share.
    private let listSettings: OpaquePointer

    /// Opens a database of either format, and adds the families that it lacks for the current one. If it `isReadOnly`,
    /// only the records can be read.
    init(
        path: String,
        options: StoreOptions,
        creating: Bool,
        pausesCompactions: Bool = false,
        isReadOnly: Bool = false,
        addsFormerIndex: Bool = false
    ) throws(DatabaseError) {
        guard let cache = rocksdb_cache_create_lru(options.blockCacheBytes) else {
            throw DatabaseError("out of memory")
        }
        do throws(DatabaseError) {
            let settings = try DatabaseOptions(
                options,
                cache: cache,
                creating: creating,
                pausesCompactions: pausesCompactions
            )
            let found: [ColumnFamily] = OpenDatabase.families(at: path)
            // A family of records that is missing must remain an error.
            let isWhole: Bool = ColumnFamily.records.allSatisfy(found.contains)
            rocksdb_options_set_create_missing_column_families(settings.general, creating || isWhole ? 1 : 0)
            let former: [ColumnFamily] = addsFormerIndex || found.contains(.formerIndex) ? [.formerIndex] : []
            let families: [ColumnFamily] = ColumnFamily.records + (isReadOnly ? [] : [.lists, .notes] + former)
            (database, handles) = try OpenDatabase.open(path, families, settings, isReadOnly: isReadOnly)
            listSettings = rocksdb_options_create_copy(settings.general)
        } catch {
            rocksdb_cache_destroy(cache)
            throw error
        }
        self.cache = cache
        reading = OpenDatabase.makeReadOptions()
        writing = rocksdb_writeoptions_create()
        syncing = rocksdb_writeoptions_create()
        rocksdb_writeoptions_set_sync(syncing, 1)
    }

    /// Returns the families of the database in a directory. If they can't be listed, opening it says why.
    static func families(at path: String) -> [ColumnFamily] {
        let options: OpaquePointer? = rocksdb_options_create()
        defer { rocksdb_options_destroy(options) }
        var count: Int = 0
        guard let names = try? DatabaseError.checked({ rocksdb_list_column_families(options, path, &count, $0) }) else {
            return []
        }
        defer { rocksdb_list_column_families_destroy(names, count) }
        let found: [String] = (0..<count).compactMap { names[$0].map { String(cString: $0) } }
        return ColumnFamily.allCases.filter { found.contains($0.name) }
    }

    /// `families` must be the first ones of `ColumnFamily`.
    private static func open(
        _ path: String,
        _ families: [ColumnFamily],
        _ settings: borrowing DatabaseOptions,
        isReadOnly: Bool
    ) throws(DatabaseError) -> (OpaquePointer, [OpaquePointer?]) {
        let names = families.map { strdup($0.name) }
        defer { for name in names { free(name) } }
        let namePointers = names.map { UnsafePointer<CChar>($0) }
        let options: [OpaquePointer?] = families.map { settings.forFamily($0) }
        var handles = [OpaquePointer?](repeating: nil, count: names.count)
        let general = settings.general
        // A store that is only read never votes, so the intact start of a damaged log is better than nothing.
        if isReadOnly { rocksdb_options_set_wal_recovery_mode(general, Int32(rocksdb_point_in_time_recovery)) }
        let count = Int32(names.count)
        let database = try DatabaseError.checked { message in
            isReadOnly
                ? rocksdb_open_for_read_only_column_families(
                    general,
                    path,
                    count,
                    namePointers,
                    options,
                    &handles,
                    0,
                    message
                )
                : rocksdb_open_column_families(general, path, count, namePointers, options, &handles, message)
        }
        guard let database else { throw DatabaseError("RocksDB returned neither a database nor an error") }
        return (database, handles)
    }

    static func makeReadOptions() -> OpaquePointer {
        guard let options = rocksdb_readoptions_create() else { preconditionFailure("out of memory") }
        // Detect corruption instead of passing it on (safety rule 20).
        rocksdb_readoptions_set_verify_checksums(options, 1)
        return options
    }

    deinit {
        for handle in handles { rocksdb_column_family_handle_destroy(handle) }
        rocksdb_close(database)
        rocksdb_readoptions_destroy(reading)
        rocksdb_writeoptions_destroy(writing)
        rocksdb_writeoptions_destroy(syncing)
        rocksdb_options_destroy(listSettings)
        rocksdb_cache_destroy(cache)
    }

    func handle(_ family: ColumnFamily) -> OpaquePointer? { handles[family.rawValue] }

    private var families: ArraySlice<ColumnFamily> { ColumnFamily.allCases.prefix(handles.count) }

    /// Deletes a family, which must not be used afterward.
    func drop(_ family: ColumnFamily) throws(DatabaseError) {
        try DatabaseError.checked { rocksdb_drop_column_family(database, handle(family), $0) }
    }

    /// Reads one row and passes its bytes to `body`, or passes `nil` if the row does not exist. The bytes are not
    /// copied into an array.
    func get<Result>(
        _ family: ColumnFamily,
        _ key: [UInt8],
        _ body: (UnsafeRawBufferPointer?) throws -> Result
    ) throws -> Result {
        let slice = try key.withUnsafeBytes { key throws(DatabaseError) in
            try DatabaseError.checked { message in
                rocksdb_get_pinned_cf(
                    database,
                    reading,
                    handle(family),
                    key.baseAddress?.assumingMemoryBound(to: CChar.self),
                    key.count,
                    message
                )
            }
        }
        guard let slice else { return try body(nil) }
        defer { rocksdb_pinnableslice_destroy(slice) }
        var count = 0
        let bytes = rocksdb_pinnableslice_value(slice, &count)
        return try body(UnsafeRawBufferPointer(start: bytes, count: count))
    }

    /// Reads many rows and passes their bytes to `body` one at a time, in the order of `keys`. For rows that are close
    /// together, this method is several times faster than reading them individually.
    func get(
        _ family: ColumnFamily,
        _ keys: [[UInt8]],
        _ body: (_ index: Int, _ row: UnsafeRawBufferPointer?) throws -> Void
    ) throws {
        var slices = [OpaquePointer?](repeating: nil, count: keys.count)
        defer { for slice in slices { rocksdb_pinnableslice_destroy(slice) } }
        try read(family, keys, into: &slices)
        for (index, slice) in slices.enumerated() {
            guard let slice else {
                try body(index, nil)
                continue
            }
            var count = 0
            let bytes = rocksdb_pinnableslice_value(slice, &count)
            try body(index, UnsafeRawBufferPointer(start: bytes, count: count))
        }
    }

    private func read(
        _ family: ColumnFamily,
        _ keys: [[UInt8]],
        into slices: inout [OpaquePointer?]
    ) throws(DatabaseError) {
        // Copy all keys into one buffer with a stable address.
        let text = UnsafeMutableBufferPointer<CChar>.allocate(capacity: keys.reduce(0) { $0 + $1.count })
        defer { text.deallocate() }
        var errors = [UnsafeMutablePointer<CChar>?](repeating: nil, count: keys.count)
        var starts: [UnsafePointer<CChar>?] = []
        var place = 0
        for key in keys {
            starts.append(text.baseAddress.map { UnsafePointer($0 + place) })
            for byte in key {
                text[place] = CChar(bitPattern: byte)
                place += 1
            }
        }
        rocksdb_batched_multi_get_cf(
            database,
            reading,
            handle(family),
            keys.count,
            starts,
            keys.map(\.count),
            &slices,
            &errors,
            false
        )
        let messages = errors.compactMap(\.self)
        guard let first = messages.first else { return }
        let error = DatabaseError(String(cString: first))
        for message in messages { rocksdb_free(message) }
        throw error
    }

    /// Writes a batch so that readers can see it. If `synced` is true, the batch is also synced to disk.
    func write(_ batch: borrowing WriteBatch, synced: Bool) throws(DatabaseError) {
        let batch = batch.handle
        RocksDBCounters.switchOff()
        try DatabaseError.checked { message in
            rocksdb_write(database, synced ? syncing : writing, batch, message)
        }
    }

    /// Adds sorted rows to `lists` atomically and durably, by writing a table file at `path` and moving it into the
    /// database.
    func ingest(lists: [(key: [UInt8], value: [UInt8])], through path: String) throws(DatabaseError) {
        RocksDBCounters.switchOff()
        let environment = rocksdb_envoptions_create()
        defer { rocksdb_envoptions_destroy(environment) }
        let file = rocksdb_sstfilewriter_create(environment, listSettings)
        defer { rocksdb_sstfilewriter_destroy(file) }
        try DatabaseError.checked { rocksdb_sstfilewriter_open(file, path, $0) }
        for (key, value) in lists {
            try DatabaseError.checked { rocksdb_sstfilewriter_put(file, key, key.count, value, value.count, $0) }
        }
        try DatabaseError.checked { rocksdb_sstfilewriter_finish(file, $0) }
        let options = rocksdb_ingestexternalfileoptions_create()
        defer { rocksdb_ingestexternalfileoptions_destroy(options) }
        rocksdb_ingestexternalfileoptions_set_move_files(options, 1)
        try DatabaseError.checked { message in
            path.withCString { rocksdb_ingest_external_file_cf(database, handle(.lists), [$0], 1, options, message) }
        }
    }

    /// Deletes the table files below level 0 whose keys all lie in a range.
    func deleteFiles(of family: ColumnFamily, from first: [UInt8], to end: [UInt8]) throws(DatabaseError) {
        try DatabaseError.checked {
            rocksdb_delete_file_in_range_cf(database, handle(family), first, first.count, end, end.count, $0)
        }
    }

    /// Flushes rows from memory and the write-ahead log to table files, and waits for the flush to finish.
    func flush() throws(DatabaseError) {
        let options = rocksdb_flushoptions_create()
        defer { rocksdb_flushoptions_destroy(options) }
        for handle in handles { try DatabaseError.checked { rocksdb_flush_cf(database, options, handle, $0) } }
    }

    /// Compacts a key range down to the last level, which removes replaced and deleted rows from the files. Blocks
    /// until the compaction finishes.
    func compact(_ family: ColumnFamily, from first: [UInt8], through last: [UInt8]) {
        let options = rocksdb_compactoptions_create()
        defer { rocksdb_compactoptions_destroy(options) }
        rocksdb_compactoptions_set_exclusive_manual_compaction(options, 0)
        // Select `kForceOptimized`. Without that option, a file that overlaps no other file would move to the last
        // level with its tombstones intact.
        rocksdb_compactoptions_set_bottommost_level_compaction(options, 3)
        let (first, last) = (first.map(CChar.init(bitPattern:)), last.map(CChar.init(bitPattern:)))
        rocksdb_compact_range_cf_opt(database, handle(family), options, first, first.count, last, last.count)
    }

    /// Cancels any running `compact` call, and makes later calls to `compact` return immediately.
    func cancelManualCompactions() { rocksdb_disable_manual_compaction(database) }

    func makeIterator(_ family: ColumnFamily, _ options: OpaquePointer) -> OpaquePointer {
        guard let iterator = rocksdb_create_iterator_cf(database, options, handle(family)) else {
            preconditionFailure("out of memory")
        }
        return iterator
    }

    /// Creates a consistent copy of the database in a new directory. Table files are hard-linked where possible.
    func checkpoint(at path: String) throws(DatabaseError) {
        let checkpoint = try DatabaseError.checked { rocksdb_checkpoint_object_create(database, $0) }
        defer { rocksdb_checkpoint_object_destroy(checkpoint) }
        try DatabaseError.checked { rocksdb_checkpoint_create(checkpoint, path, 0, $0) }
    }

    /// The names of the table files that are in use, each with a leading slash.
    var tableFiles: [String] {
        let files = rocksdb_livefiles(database)
        defer { rocksdb_livefiles_destroy(files) }
        return (0..<rocksdb_livefiles_count(files)).map { String(cString: rocksdb_livefiles_name(files, $0)) }
    }

    /// The size of the table files on disk in bytes, excluding logs.
    var fileBytes: UInt64 {
        families.reduce(0) { $0 + property("rocksdb.total-sst-files-size", of: $1) }
    }

    func pauseCompactions(_ isPaused: Bool) {
        for family in families { set("disable_auto_compactions", to: "\(isPaused)", of: family) }
    }

    /// Changes a setting until the database is closed. Writes wait while RocksDB syncs its options file and manifest.
    /// Failures are ignored.
    private func set(_ name: String, to value: String, of family: ColumnFamily) {
        name.withCString { name in
            value.withCString { value in
                try? DatabaseError.checked { rocksdb_set_options_cf(database, handle(family), 1, [name], [value], $0) }
            }
        }
    }

    /// Returns a numeric RocksDB property of a column family, or 0 if the name is unknown.
    func property(_ name: String, of family: ColumnFamily) -> UInt64 {
        var value: UInt64 = 0
        guard rocksdb_property_int_cf(database, handle(family), name, &value) == 0 else { return 0 }
        return value
    }

    /// Returns a text property of RocksDB, or `nil` if the name is unknown.
    func text(_ name: String) -> String? {
        guard let text = rocksdb_property_value(database, name) else { return nil }
        defer { rocksdb_free(text) }
        return String(cString: text)
    }
}
