import Numbering
import Paxos
import Replication

/// What a `Scan` can walk through. Like every local read, the results may be stale.
extension Registers {
    /// The index rows that begin with `prefix` and follow `after`, in order. They are hints, so check each against its
    /// record. If the rows continue with an OCN, each of the `skipped` carriers costs one read.
    package func scan(
        index prefix: [UInt8],
        after: [UInt8]? = nil,
        before end: [UInt8]? = nil,
        skipping skipped: Set<OCN> = []
    ) -> Scan<[[UInt8]]> {
        // No row lies between a row and the same row with a zero byte appended.
        Scan(self, from: after.map { $0 + [0] } ?? prefix) { view, first, limit in
            let walk = view.index(prefix: prefix, from: first)
            var rows: [[UInt8]] = []
            while let row = walk.row, end.map(row.lexicographicallyPrecedes) ?? true {
                if !skipped.isEmpty, let next = RegistryIndex.end(of: skipped, at: row, under: prefix) {
                    _ = walk.advance(to: next)
                    continue
                }
                guard rows.count < limit else { return (rows, rows.count, row) }
                rows.append(row)
                walk.next()
            }
            return (rows, rows.count, nil)
        }
    }

    /// The chosen registers whose keys begin with `prefix` and follow `after`, in key order.
    package func scan(records prefix: String, after: RegisterKey? = nil) -> Scan<[ScannedRegister]> {
        Scan(self, from: after) { view, last, limit in
            let page = view.scan(prefix: prefix, after: last, limit: limit)
            return (page, page.count, page.count < limit ? nil : .some(page.last?.key))
        }
    }

    /// This node's notes that begin with `prefix`, in order.
    package func scan(notes prefix: [UInt8]) -> Scan<[[UInt8]]> {
        Scan(self, from: prefix) { view, first, limit in
            let notes: [[UInt8]] = view.notes(prefix: prefix, from: first, limit: limit)
            return (notes, notes.count, notes.count < limit ? nil : notes.last.map { $0 + [0] })
        }
    }
}

extension Scan where Part == [[UInt8]] {
    /// Returns the first rows that are wanted, so that a cursor never names another. It suits only short indexes.
    func first(_ count: Int, where isWanted: ([UInt8]) -> Bool) async -> [[UInt8]] {
        var found: [[UInt8]] = []
        for await rows in inSteps(of: count).whole {
            found += rows.filter(isWanted)
            if found.count >= count { break }
        }
        return Array(found.prefix(count))
    }
}
