import Synchronization

/// Writes, lists and deletes the table files of the stored runs. RocksDB only caches and verifies them: each file has
/// keys of its own, so none is ever compacted.
///
/// The row `index` in `meta` lists the runs, oldest first, as variable-length integers:
///
///     count, bytes                 `IndexRules.version`
///     position                     the runs cover the replication log through here
///     parts                        for each run, followed by the ID and the count of rows of each part
final class IndexFiles: Sendable {
    private let database: Database
    private let layout: StoreLayout
    private let space: DiskSpace
    private let version: [UInt8]
    private let partBytes: Int
    private let onFatal: @Sendable (StoreError) -> Never
    private let lastID: Atomic<UInt64> = Atomic(0)

    init(
        database: Database,
        layout: StoreLayout,
        space: DiskSpace,
        version: String,
        partBytes: Int,
        onFatal: @escaping @Sendable (StoreError) -> Never
    ) {
        (self.database, self.layout, self.space) = (database, layout, space)
        (self.version, self.partBytes, self.onFatal) = (Array(version.utf8), partBytes, onFatal)
    }

    /// Whether the disk takes writes. A failed one would disable the store.
    var hasRoom: Bool { !space.isNearlyFull }

    /// Returns the listed runs and deletes all other files. If the list is missing, has another version or is ahead of
    /// the log's `last` position, it returns `nil` and deletes everything.
    func open(last: UInt64) throws -> (runs: [IndexRun], position: UInt64)? {
        let found = try database.open.get(.meta, MetaKey.index) { try $0.flatMap { try read($0, last: last) } }
        if found == nil { save { $0.delete(.meta, MetaKey.index) } }
        var free: UInt64 = 1
        for id in (found?.runs.flatMap(\.parts).map(\.id) ?? []).sorted() {
            if free < id { delete(free..<id) }
            free = id + 1
        }
        delete(free..<UInt64.max)
        lastID.store(free, ordering: .relaxed)
        return found
    }

    private func read(_ row: UnsafeRawBufferPointer, last: UInt64) throws -> (runs: [IndexRun], position: UInt64)? {
        var reader = RowReader(row, "index list")
        guard try reader.counted().elementsEqual(version), case let position = try reader.variable(), position <= last
        else { return nil }
        let lists = RowIterator(database.open, .lists, to: nil)
        var runs: [IndexRun] = []
        while !reader.remainder().isEmpty {
            var parts: [IndexRun.Part] = []
            for _ in 0..<(try reader.variable()) {
                let (id, count) = (try reader.variable(), Int(clamping: try reader.variable()))
                lists.seek(before: IndexRun.Part.key(id + 1, []))
                guard let last = try IndexRun.Part.lastRow(of: id, at: lists) else { return nil }
                parts.append(IndexRun.Part(id: id, count: count, last: [UInt8](last)))
            }
            runs.append(IndexRun(parts))
        }
        return (runs, position)
    }

    /// Durably replaces the list of runs.
    func list(_ runs: [IndexRun], through position: UInt64) {
        var row: [UInt8] = []
        row.appendVariable(UInt64(version.count))
        row += version
        row.appendVariable(position)
        for run in runs {
            row.appendVariable(UInt64(run.parts.count))
            for number in run.parts.flatMap({ [$0.id, UInt64($0.count)] }) { row.appendVariable(number) }
        }
        let (first, end) = (MetaKey.addedHistory(at: 0), MetaKey.addedHistory(at: position))
        let hasAdded: Bool = position > 0 && RowIterator(database.open, .meta, from: first, to: end).isValid
        save { batch in
            batch.put(.meta, MetaKey.index, row)
            if hasAdded { batch.delete(.meta, from: first, to: end) }
        }
    }

    /// Merges runs into new files, with the changes that it `keeps`.
    ///
    /// - Returns: `nil` if it `isStopped`, or if the disk has no room.
    func write(
        _ runs: [IndexRun],
        isStopped: () -> Bool,
        keeps: (_ row: UnsafeRawBufferPointer, _ isDeletion: Bool) -> Bool
    ) throws -> IndexRun? {
        var rows = MergedRuns(runs, in: database.open, isPassing: true)
        try rows.seek([])
        var parts: [IndexRun.Part] = []
        while rows.row != nil {
            guard !isStopped(), hasRoom else {
                delete(parts)
                return nil
            }
            var (writer, lists, bytes, count) = (ListWriter(), [ListRow](), 0, 0)
            while bytes < partBytes, let row = rows.row {
                if keeps(row, rows.isDeletion) {
                    count += 1
                    if let list = writer.append(row, isDeletion: rows.isDeletion) {
                        bytes += list.value.count + list.last.count
                        lists.append(list)
                    }
                }
                try rows.next()
            }
            if let list = writer.finish() { lists.append(list) }
            guard let last = lists.last?.last else { continue }
            let id: UInt64 = lastID.add(1, ordering: .relaxed).newValue
            let keyed = lists.map { (key: IndexRun.Part.key(id, $0.last), value: $0.value) }
            writing { () throws(DatabaseError) in try database.open.ingest(lists: keyed, through: layout.indexFile(id))
            }
            parts.append(IndexRun.Part(id: id, count: count, last: last))
        }
        return IndexRun(parts)
    }

    /// Deletes files that are not listed. Walks that have begun can still read them.
    func delete(_ parts: [IndexRun.Part]) {
        // Each deletion rewrites RocksDB's manifest, so consecutive files go together.
        for ids in RangeSet(parts.map { $0.id..<$0.id + 1 }).ranges { delete(ids) }
    }

    private func delete(_ ids: Range<UInt64>) {
        let (first, end) = (IndexRun.Part.key(ids.lowerBound, []), IndexRun.Part.key(ids.upperBound, []))
        writing { () throws(DatabaseError) in try database.open.deleteFiles(of: .lists, from: first, to: end) }
    }

    private func save(_ fill: (borrowing WriteBatch) -> Void) {
        let open: OpenDatabase = database.open
        let batch = WriteBatch(open)
        fill(batch)
        do throws(DatabaseError) {
            try open.write(batch, synced: true)
        } catch {
            onFatal(layout.failure(writing: error.text))
        }
    }

    private func writing(_ body: () throws(DatabaseError) -> Void) {
        do { try body() } catch { onFatal(layout.failure(writing: error.text)) }
    }
}
