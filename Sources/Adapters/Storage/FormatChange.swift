import Paxos
import Replication

/// Converts a store between its two formats. They differ only in the index: format 1 has one row for each index row in
/// the column family `index`, with the notes among them.
///
/// The store counts as format 1 for as long as that family exists, so a crash in either direction only repeats the work.
enum FormatChange {
    private static let rowsAtOnce: Int = 10_000

    /// Moves the notes, and drops the former index. Its files go when the database closes.
    static func upgrade(_ database: OpenDatabase, _ identity: StoreIdentity, in layout: StoreLayout, notes: [[UInt8]])
        throws
    {
        // From here on, a release that reads only format 1 refuses the store.
        try DurableFile.write(identity.text, to: layout.identityFile)
        for prefix in notes { try copy(prefix, from: .formerIndex, to: .notes, in: database) }
        let batch = WriteBatch(database)
        batch.put(.meta, MetaKey.identity, [UInt8](identity.text.utf8))
        // That release kept the position of its word index in the second row.
        for key in [MetaKey.index, Array("indexed-through".utf8)] { batch.delete(.meta, key) }
        try database.write(batch, synced: true)
        try database.drop(.formerIndex)
    }

    fileprivate static func copy(
        _ prefix: [UInt8],
        from source: ColumnFamily,
        to target: ColumnFamily,
        in database: OpenDatabase
    ) throws(DatabaseError) {
        var next: [UInt8]? = prefix
        while let first = next {
            let keys: [[UInt8]] = try database.keys(of: source, prefix: prefix, from: first, limit: rowsAtOnce)
            try put(keys, into: target, of: database)
            next = keys.last.map { $0 + [0] }
        }
    }

    fileprivate static func put(_ keys: [[UInt8]], into family: ColumnFamily, of database: OpenDatabase)
        throws(DatabaseError)
    {
        let batch = WriteBatch(database)
        for key in keys { batch.put(family, key, []) }
        try database.write(batch, synced: false)
    }

    fileprivate static func write(
        _ walk: IndexWalk,
        where isRead: ([UInt8]) -> Bool,
        to store: Store,
        progress: (Int) -> Void
    ) throws {
        var count: Int = 0
        while walk.row != nil {
            guard !store.isDiskNearlyFull else { throw store.noRoomToDowngrade }
            let rows: [[UInt8]] = walk.take(rowsAtOnce).filter(isRead)
            try put(rows, into: .formerIndex, of: store.database.open)
            count += rows.count
            progress(count)
        }
    }
}

extension Store {
    /// Rewrites a stopped node's store in format 1, with a whole index. Opening it again undoes that.
    ///
    /// - Parameters:
    ///   - path: The store's directory.
    ///   - expecting: The cluster and node that the store must belong to.
    ///   - indexRules: The rules that the store's node has.
    ///   - isRead: Whether the release of format 1 knows a row. It would never erase the others.
    ///   - otherRows: Returns the rows that only that release derives.
    ///   - progress: Hears how many rows have been written.
    /// - Throws: A `StoreError` that explains what to do.
    package static func downgrade(
        at path: String,
        expecting: (clusterID: String, node: NodeID),
        indexRules: IndexRules,
        isRead: ([UInt8]) -> Bool,
        otherRows: (Store) -> [[UInt8]],
        progress: (Int) -> Void
    ) throws(StoreError) {
        let (layout, options) = (StoreLayout(path: path), StoreOptions())
        let opened = try OpenedStore(layout, expecting: expecting, options: options, indexRules, isDowngrading: true)
        let store = Store(opened, options: options, indexRules: indexRules, onFatal: stopProcess)
        let (database, text) = (opened.database, opened.identity.text(format: 1))
        do {
            defer { store.close() }
            // A rebuild would wait for space. The purge removes the list of erased rows, which that release doesn't know.
            guard !store.isDiskNearlyFull, store.purgeFiles(of: []) else { throw store.noRoomToDowngrade }
            try FormatChange.write(store.index(prefix: [], from: []), where: isRead, to: store, progress: progress)
            // That release indexes a version when it accepts it.
            let pending = try store.pendingAcceptances(database).values.flatMap { indexRules.rows($0.key, $0.accepted) }
            try FormatChange.put(pending.filter(isRead) + otherRows(store), into: .formerIndex, of: database)
            try FormatChange.copy([], from: .notes, to: .formerIndex, in: database)
            store.close()
            let batch = WriteBatch(database)
            batch.put(.meta, MetaKey.identity, [UInt8](text.utf8))
            try database.write(batch, synced: true)
            try database.flush()
            for family in [ColumnFamily.lists, .notes] { try database.drop(family) }
        } catch {
            throw error as? StoreError ?? OpenedStore.refusal(error, layout)
        }
        try DurableFile.write(text, to: layout.identityFile)
    }

    fileprivate var noRoomToDowngrade: StoreError {
        StoreError(.noRoom, "\(path): the disk is nearly full. Free some space, and run the command again.")
    }
}
