/// Iterates over the changes in a snapshot of `IndexBacklog`, in byte order. Only the latest change to a row is seen.
struct BacklogRows {
    private struct Run {
        let changes: SortedIndexChanges
        /// The places of the changes that have not been passed.
        var rest: Range<Int>
        var first: (row: [UInt8], isDeletion: Bool)
    }

    /// The runs that have changes left, oldest first.
    private var runs: [Run] = []
    /// The current change, or `nil` after the last one.
    private(set) var change: (row: [UInt8], isDeletion: Bool)?

    /// Starts at the first row at or after `first`, and stops before `end`, if given.
    init(_ sorted: [SortedIndexChanges], from first: [UInt8], to end: [UInt8]?) {
        for changes in sorted {
            let start = changes.place(of: first, in: 0..<changes.count)
            let rest = start..<(end.map { changes.place(of: $0, in: start..<changes.count) } ?? changes.count)
            if !rest.isEmpty { runs.append(Run(changes: changes, rest: rest, first: changes[start])) }
        }
        findLowest()
    }

    mutating func next() {
        if let change { advance(to: change.row + [0]) }
    }

    /// Advances to the first row at or after `row`.
    mutating func advance(to row: [UInt8]) {
        guard let change, change.row.precedes(row) else { return }
        for place in runs.indices.reversed() where runs[place].first.row.precedes(row) {
            let run = runs[place]
            let start = run.changes.place(of: row, in: run.rest)
            if start == run.rest.upperBound {
                runs.remove(at: place)
            } else {
                runs[place].rest = start..<run.rest.upperBound
                runs[place].first = run.changes[start]
            }
        }
        findLowest()
    }

    private mutating func findLowest() {
        change = runs.indices.reversed().min { runs[$0].first.row.precedes(runs[$1].first.row) }.map { runs[$0].first }
    }
}

extension [UInt8] {
    fileprivate func precedes(_ other: [UInt8]) -> Bool {
        withUnsafeBytes { bytes in other.withUnsafeBytes { bytes.compared(to: $0) < 0 } }
    }
}
