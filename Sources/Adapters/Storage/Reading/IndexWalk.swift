/// Iterates over a snapshot of the index rows with a prefix, in byte order. Index rows are only hints, as `IndexRules`
/// explains. A walk over `DeferredRows` includes those that are still in the backlog.
public final class IndexWalk {
    /// The cost of a seek that reads from disk, expressed as the number of rows that could be read in the same time.
    private static let jump = 200
    /// The number of rows to step through before resorting to a seek. For rows that are in memory, stepping through
    /// this many rows takes about as long as one seek.
    private static let steps = 10

    private let store: Store
    private let rows: RowIterator
    private var backlog: BacklogRows
    /// The first key that sorts after all keys with the prefix.
    private let end: [UInt8]?
    /// Whether the iterator has moved past its last row.
    private var isOver = false
    /// How many rows to step through before the next seek. The number is reduced after a long gap between matches,
    /// because more long gaps tend to follow.
    private var stepLimit = IndexWalk.steps

    init(_ store: Store, prefix: [UInt8], from first: [UInt8]) {
        RocksDBCounters.switchOff()
        self.store = store
        end = KeyRange.successor(ofPrefix: prefix)
        let first = first.lexicographicallyPrecedes(prefix) ? prefix : first
        let runs = store.backlog.flatMap { prefix.starts(with: $0.rows.prefix) ? $0.runs() : nil }
        backlog = BacklogRows(runs ?? [], from: first, to: end)
        rows = RowIterator(store.database.open, .index, to: end)
        find(first)
        skipDeleted()
    }

    /// The current row, or `nil` after the last one.
    public var row: [UInt8]? { deferredChange?.row ?? (isValid ? [UInt8](rows.key) : nil) }

    /// Advances to the next row.
    public func next() {
        if let change = deferredChange { pass(change.row) } else { step() }
        skipDeleted()
    }

    /// Advances to the first row at or after `row`. The iterator never moves backward.
    ///
    /// - Returns: The cost, as the number of rows that could have been read in the same time.
    public func advance(to row: [UInt8]) -> Int {
        backlog.advance(to: row)
        defer { skipDeleted() }
        // Stepping is faster than seeking for a nearby row.
        for steps in 0...stepLimit {
            guard isValid, rows.key.lexicographicallyPrecedes(row) else {
                stepLimit = Self.steps
                return steps
            }
            if steps < stepLimit { step() }
        }
        find(row)
        defer { stepLimit = 1 }
        return stepLimit + Self.jump
    }

    private var isValid: Bool { !isOver && rows.isValid }

    /// The backlog's current change, unless a stored row comes before it.
    private var deferredChange: (row: [UInt8], isDeletion: Bool)? {
        guard let change = backlog.change else { return nil }
        return isValid && change.row.withUnsafeBytes({ rows.key.compared(to: $0) < 0 }) ? nil : change
    }

    private func skipDeleted() {
        while let change = deferredChange, change.isDeletion { pass(change.row) }
    }

    /// Moves past the backlog's current row, which the database may have too.
    private func pass(_ row: [UInt8]) {
        backlog.next()
        if isValid, rows.key.elementsEqual(row) { step() }
    }

    private func step() {
        rows.next()
        check()
    }

    private func find(_ row: [UInt8]) {
        // RocksDB does not allow seeking past the upper bound.
        isOver = end.map { !row.lexicographicallyPrecedes($0) } ?? false
        guard !isOver else { return }
        rows.seek(row)
        check()
    }

    /// Fails if an error ended the iteration early, so that callers don't mistake the error for the end of the rows.
    private func check() {
        if !rows.isValid { store.reading { _ in try rows.check() } }
    }
}

extension Store {
    /// Returns the index rows that begin with `prefix`, starting at the first one at or after `first`.
    public func index(prefix: [UInt8], from first: [UInt8]) -> IndexWalk {
        IndexWalk(self, prefix: prefix, from: first)
    }
}
