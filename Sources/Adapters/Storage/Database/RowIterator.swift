import CRocksDB

/// Walks the rows of a column family in key order, as they were when the walk began.
struct RowIterator: ~Copyable {
    private let iterator: OpaquePointer
    private let options: OpaquePointer
    /// RocksDB keeps a pointer to it.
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

    /// Begins at the last row of all.
    init(lastOf family: ColumnFamily, _ database: OpenDatabase) {
        self.init(database, family, to: nil)
        rocksdb_iter_seek_to_last(iterator)
    }

    /// At the last row that is not after `key`.
    init(_ database: OpenDatabase, _ family: ColumnFamily, atOrBefore key: [UInt8]) {
        self.init(database, family, to: nil)
        key.withUnsafeBytes { key in
            rocksdb_iter_seek_for_prev(iterator, key.baseAddress?.assumingMemoryBound(to: CChar.self), key.count)
        }
    }

    /// Has no position until the first `seek`.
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

    /// Whether there is a row here. After the last one, `check()` tells the end from an error.
    var isValid: Bool { rocksdb_iter_valid(iterator) != 0 }

    /// Valid until the next move.
    var key: UnsafeRawBufferPointer {
        var count = 0
        let bytes = rocksdb_iter_key(iterator, &count)
        return UnsafeRawBufferPointer(start: bytes, count: count)
    }

    /// Valid until the next move.
    var value: UnsafeRawBufferPointer {
        var count = 0
        let bytes = rocksdb_iter_value(iterator, &count)
        return UnsafeRawBufferPointer(start: bytes, count: count)
    }

    func next() { rocksdb_iter_next(iterator) }

    /// Goes to the first row that is not before `key`.
    func seek(_ key: [UInt8]) {
        key.withUnsafeBytes { key in
            rocksdb_iter_seek(iterator, key.baseAddress?.assumingMemoryBound(to: CChar.self), key.count)
        }
    }

    /// Throws if iteration ended early because of an error, so that it is not mistaken for the end of the rows.
    func check() throws(DatabaseError) {
        let iterator = iterator
        try DatabaseError.checked { rocksdb_iter_get_error(iterator, $0) }
    }
}
