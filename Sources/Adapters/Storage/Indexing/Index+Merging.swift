import Algorithms
import Dispatch
import Synchronization

/// Keeps the stored runs few, and removes rows from their files.
extension Index {
    /// A walk that passes this many deleted rows in a row has them removed.
    static let deletionsWorthCleaning: Int = 4_096
    private static let cleanedAtOnce: Int = 500_000
    private static let cleaningPause: Duration = .seconds(10)

    /// For every fourfold growth of the index, it leaves about one more run, and rewrites a row about once.
    var mergePolicy: MergePolicy { MergePolicy(ratio: 1, least: batch) }

    /// Starts a merge in the background, if one is due and none is running.
    func mergeSoon() {
        let due: Int = runs.withLock { $0.isWhole && !isStopped ? dueForMerge($0.stored).rowCount : 0 }
        guard due > 0, merging.compareExchange(expected: 0, desired: due, ordering: .acquiringAndReleasing).exchanged
        else { return }
        merger.async { [self] in
            let isDone: Bool = !isStopped && merge(dueForMerge)
            merging.store(0, ordering: .releasing)
            if isDone { mergeSoon() }
        }
    }

    private func dueForMerge(_ stored: [IndexRun]) -> ArraySlice<IndexRun> {
        let due: ArraySlice<IndexRun> = mergePolicy.due(stored.dropLast(), with: stored.last?.count ?? 0)
        return due.isEmpty ? [] : stored[due.startIndex...]
    }

    /// Removes every trace of some rows from the files.
    ///
    /// - Parameter unneeded: Returns the rows in byte order. It is called once all earlier changes are stored, so a row
    ///   that a version needs again afterward comes back with that version.
    /// - Returns: `false` if it had to give up, like the next method.
    func remove(_ unneeded: () -> [[UInt8]]) -> Bool {
        merger.sync { writer.sync { write() } && rewrite { try removing(unneeded(), from: $0) } }
    }

    /// Removes every deleted row from the files.
    func mergeAll() -> Bool { merger.sync { writer.sync { write() } && merge { $0[...] } } }

    /// Removes the deleted rows that begin at `first`, in the background. Otherwise, a queue in the index would slow its
    /// readers until a merge reaches the oldest run.
    func clean(from first: [UInt8]) {
        let isDue: Bool = runs.withLock { runs in
            guard runs.nextCleaning <= .now else { return false }
            runs.nextCleaning = .now + Self.cleaningPause
            return true
        }
        guard isDue else { return }
        merger.async { [self] in
            guard !isStopped, writer.sync(execute: { write() }) else { return }
            rewrite { stored in
                var rows = MergedRuns(stored, in: database.open, isPassing: true)
                try rows.seek(first)
                var deleted: [[UInt8]] = []
                while rows.isDeletion, deleted.count < Self.cleanedAtOnce, let row = rows.row {
                    deleted.append([UInt8](row))
                    try rows.next()
                }
                return try removing(deleted, from: stored)
            }
        }
    }

    private func merge(_ last: ([IndexRun]) -> ArraySlice<IndexRun>) -> Bool {
        rewrite { stored in
            let due: ArraySlice<IndexRun> = last(stored)
            // Only an earlier run can have the row that a deletion hides.
            let isOldest: Bool = due.count == stored.count
            let merged: IndexRun? = try files.write(Array(due), isStopped: { isStopped }) { _, isDeletion in
                !isOldest || !isDeletion
            }
            return merged.map { stored.dropLast(due.count) + [$0] }
        }
    }

    /// Replaces the runs that are stored now, while the writer adds later ones. Call this method only on `merger`.
    @discardableResult
    private func rewrite(_ make: ([IndexRun]) throws -> [IndexRun]?) -> Bool {
        let old: [IndexRun] = writer.sync {
            runs.withLock { runs in
                runs.claimed = runs.stored.count
                return runs.stored
            }
        }
        let new: [IndexRun]? = reading { try make(old) }
        writer.sync {
            if let new { store { new + $0.dropFirst(old.count) } }
            runs.withLock { $0.claimed = 0 }
        }
        return new != nil
    }

    /// Rewrites only the files that have one of the rows.
    private func removing(_ rows: [[UInt8]], from stored: [IndexRun]) throws -> [IndexRun]? {
        var (cleaned, written): ([IndexRun], [IndexRun.Part]) = ([], [])
        for run in stored {
            var parts: [[IndexRun.Part]] = run.parts.map { [$0] }
            for (place, found) in try present(rows, in: run).chunked(on: run.placeOfPart) {
                var rest: ArraySlice<[UInt8]> = found
                let new: IndexRun? = try files.write([IndexRun(parts[place])], isStopped: { isStopped }) { row, _ in
                    guard let next = rest.first, !row.precedes(next) else { return true }
                    rest.removeFirst()
                    return false
                }
                guard let new else {
                    files.delete(written)
                    return nil
                }
                parts[place] = new.parts
                written += new.parts
            }
            cleaned.append(IndexRun(parts.flatMap(\.self)))
        }
        return cleaned
    }

    private func present(_ rows: [[UInt8]], in run: IndexRun) throws -> [[UInt8]] {
        var reader = MergedRuns([run], in: database.open, isPassing: true)
        try reader.seek(rows.first ?? [])
        var found: [[UInt8]] = []
        for row in rows {
            try reader.advance(to: row)
            if reader.row?.elementsEqual(row) == true { found.append(row) }
        }
        return found
    }
}
