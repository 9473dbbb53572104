import CRocksDB

/// Iterates over the rows of a column family in key order, as they were when the iterator was created.
struct RowIterator: ~Copyable {
    private let iterator: OpaquePointer
    private let options: OpaquePointer
    /// The upper bound, which must stay allocated because RocksDB keeps a pointer to it.
    private let bound: UnsafeMutableRawBufferPointer?
    /// Keeps the database open.
    private let database: OpenDatabase

    /// Starts at the first row at or after `first` and stops before `end`, if given.
    ///
    /// Set `isPassing` for rows that won't be read again soon, so that they don't evict other blocks from the cache.
    init(
        _ database: OpenDatabase,
        _ family: ColumnFamily,
        from first: [UInt8],
        to end: [UInt8]?,
        isPassing: Bool = false
    ) {
        self.init(database, family, to: end, isPassing: isPassing)
        seek(first)
    }

    /// Starts at the last row of the column family.
    init(lastOf family: ColumnFamily, _ database: OpenDatabase) {
        self.init(database, family, to: nil)
        rocksdb_iter_seek_to_last(iterator)
    }

    /// Starts at the last row whose key is at or before `key`.
    init(_ database: OpenDatabase, _ family: ColumnFamily, atOrBefore key: [UInt8]) {
        self.init(database, family, to: nil)
        key.withUnsafeBytes { key in
            rocksdb_iter_seek_for_prev(iterator, key.baseAddress?.assumingMemoryBound(to: CChar.self), key.count)
        }
    }

    /// Creates an iterator that has no position until `seek` is called.
    init(_ database: OpenDatabase, _ family: ColumnFamily, to end: [UInt8]?, isPassing: Bool = false) {
        self.database = database
        options = OpenDatabase.makeReadOptions()
        if isPassing { rocksdb_readoptions_set_fill_cache(options, 0) }
        if let end {
            let copy = UnsafeMutableRawBufferPointer.allocate(byteCount: end.count, alignment: 1)
            copy.copyBytes(from: end)
            rocksdb_readoptions_set_iterate_upper_bound(
                options,
                copy.baseAddress?.assumingMemoryBound(to: CChar.self),
                copy.count
            )
            bound = copy
        } else {
            bound = nil
        }
        iterator = database.makeIterator(family, options)
    }

    deinit {
        rocksdb_iter_destroy(iterator)
        rocksdb_readoptions_destroy(options)
        bound?.deallocate()
    }

    /// Whether the iterator is at a row. If the iterator is not at a row, call `check()` to distinguish the end from an
    /// error.
    var isValid: Bool { rocksdb_iter_valid(iterator) != 0 }

    /// The current key, which is valid until the iterator moves.
    var key: UnsafeRawBufferPointer {
        var count = 0
        let bytes = rocksdb_iter_key(iterator, &count)
        return UnsafeRawBufferPointer(start: bytes, count: count)
    }

    /// The current value, which is valid until the iterator moves.
    var value: UnsafeRawBufferPointer {
        var count = 0
        let bytes = rocksdb_iter_value(iterator, &count)
        return UnsafeRawBufferPointer(start: bytes, count: count)
    }

    func next() { rocksdb_iter_next(iterator) }

    func previous() { rocksdb_iter_prev(iterator) }

    /// Moves to the first row whose key is at or after `key`.
    func seek(_ key: [UInt8]) {
        key.withUnsafeBytes { key in
            rocksdb_iter_seek(iterator, key.baseAddress?.assumingMemoryBound(to: CChar.self), key.count)
        }
    }

    /// Moves to the last row whose key is before `key`.
    func seek(before key: [UInt8]) {
        rocksdb_iter_seek_for_prev(iterator, key, key.count)
        if isValid, self.key.elementsEqual(key) { previous() }
    }

    /// Throws if an error ended the iteration early, so that callers don't mistake the error for the end of the rows.
    func check() throws(DatabaseError) {
        let iterator = iterator
        try DatabaseError.checked { rocksdb_iter_get_error(iterator, $0) }
    }
}
