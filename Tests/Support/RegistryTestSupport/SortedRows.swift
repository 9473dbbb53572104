import Foundation
import Registry

/// Rows of bytes in order, as a store has them.
struct SortedRows {
    private var rows: [[UInt8]] = []

    /// Does nothing if the row already exists.
    mutating func insert(_ row: [UInt8]) {
        let place = place(of: row)
        if place == rows.endIndex || rows[place] != row { rows.insert(row, at: place) }
    }

    mutating func remove(_ row: [UInt8]) {
        let place = place(of: row)
        if place < rows.endIndex, rows[place] == row { rows.remove(at: place) }
    }

    /// At most `limit` rows above `after` that begin with `prefix`.
    func rows(prefix: [UInt8], after: [UInt8]?, limit: Int) -> [[UInt8]] {
        // The next possible row is the same row with a zero byte appended.
        Array(rows(prefix: prefix, from: after.map { $0 + [0] } ?? prefix).prefix(limit))
    }

    /// The rows that begin with `prefix`, from the first one that is not before `first`.
    func rows(prefix: [UInt8], from first: [UInt8]) -> ArraySlice<[UInt8]> {
        let start = place(of: Self.precedes(first, prefix) ? prefix : first)
        return rows[
            start..<firstPlace(from: start) { $0.count < prefix.count || memcmp($0, prefix, prefix.count) != 0 }
        ]
    }

    /// The index of the first row that is not before this one.
    private func place(of row: [UInt8]) -> Int {
        firstPlace(from: 0) { !Self.precedes($0, row) }
    }

    private func firstPlace(from start: Int, where isPast: ([UInt8]) -> Bool) -> Int {
        var (low, high) = (start, rows.count)
        while low < high {
            let middle = (low + high) / 2
            if isPast(rows[middle]) { high = middle } else { low = middle + 1 }
        }
        return low
    }

    /// Tests are compiled without optimization, which makes `lexicographicallyPrecedes` very slow.
    private static func precedes(_ first: [UInt8], _ second: [UInt8]) -> Bool {
        let order = memcmp(first, second, min(first.count, second.count))
        return order == 0 ? first.count < second.count : order < 0
    }
}

/// A cursor over index rows.
final class MemoryRows: IndexRows {
    private var rows: ArraySlice<[UInt8]>
    private let count: (Int) -> Void

    init(_ rows: ArraySlice<[UInt8]>, counting count: @escaping (Int) -> Void) {
        self.rows = rows
        self.count = count
    }

    var row: [UInt8]? { rows.first }

    func next() {
        rows = rows.dropFirst()
        count(1)
    }

    func advance(to row: [UInt8]) -> Int {
        let before = rows.prefix { $0.lexicographicallyPrecedes(row) }
        rows = rows[before.endIndex...]
        // As in a real store, a long skip costs no more than seeking to the row.
        count(min(before.count, 1))
        return min(before.count, 20)
    }
}
