/// Iterates over a snapshot of the index rows with a prefix, in byte order.
public final class IndexWalk {
    /// The cost of a move that reads from a file, as the number of rows that could be read in the same time.
    private static let jump: Int = 200

    private let index: Index
    fileprivate var rows: MergedRuns
    /// The first row that sorts after all rows with the prefix.
    fileprivate var end: [UInt8]?

    /// The current row, or `nil` after the last one.
    public private(set) var row: [UInt8]?

    fileprivate init(_ index: Index, end: [UInt8]?) {
        (self.index, self.end) = (index, end)
        rows = index.snapshot()
    }

    /// Advances to the next row.
    public func next() {
        if row != nil { move { try $0.next() } }
    }

    /// Advances to the first row at or after `row`. The iterator never moves backward.
    ///
    /// - Returns: The cost, as the number of rows that could have been read in the same time.
    public func advance(to row: [UInt8]) -> Int {
        guard self.row?.precedes(row) == true else { return 0 }
        let loads: Int = rows.loads
        move { try $0.advance(to: row) }
        return rows.loads > loads ? Self.jump : 1
    }

    /// Makes a move, and then passes the deleted rows.
    fileprivate func move(_ first: (inout MergedRuns) throws -> Void) {
        row = index.reading {
            try first(&rows)
            var deleted: (first: [UInt8], count: Int) = ([], 0)
            while let row = rows.row, end.map(row.precedes) ?? true {
                guard rows.isDeletion else { return [UInt8](row) }
                deleted = (deleted.count == 0 ? [UInt8](row) : deleted.first, deleted.count + 1)
                if deleted.count == Index.deletionsWorthCleaning { index.clean(from: deleted.first) }
                try rows.next()
            }
            return nil
        }
    }
}

extension Store {
    /// Returns the index rows that begin with `prefix`, starting at the first one at or after `first`.
    public func index(prefix: [UInt8], from first: [UInt8]) -> IndexWalk {
        let walk = IndexWalk(index, end: KeyRange.successor(ofPrefix: prefix))
        walk.move { try $0.seek(first.precedes(prefix) ? prefix : first) }
        return walk
    }

    /// Returns up to `limit` index rows that begin with `prefix`, in byte order. To get the next page, pass the last
    /// row as `after`.
    public func indexScan(prefix: [UInt8], after: [UInt8]? = nil, limit: Int) -> [[UInt8]] {
        index(prefix: prefix, from: after.map { $0 + [0] } ?? prefix).take(limit)
    }

    /// Returns up to `limit` index rows that begin with `prefix` and sort before `end`, in descending order.
    public func indexRows(prefix: [UInt8], before end: [UInt8], limit: Int) -> [[UInt8]] {
        let walk = IndexWalk(index, end: [end, KeyRange.successor(ofPrefix: prefix) ?? end].min { $0.precedes($1) })
        var found: [[UInt8]] = []
        // A list can only be read forward, so the walk steps back by one list at a time.
        while found.count < limit, let end = walk.end, prefix.precedes(end) {
            let start: [UInt8] = index.reading { try walk.rows.start(before: end) } ?? prefix
            let first: [UInt8] = start.precedes(prefix) ? prefix : start
            walk.move { try $0.seek(first) }
            found += walk.take(.max).reversed()
            walk.end = first
        }
        return Array(found.prefix(limit))
    }
}

extension IndexWalk {
    func take(_ limit: Int) -> [[UInt8]] {
        var rows: [[UInt8]] = []
        while rows.count < limit, let row {
            rows.append(row)
            next()
        }
        return rows
    }
}
