import Algorithms

/// The changes that one stretch of the replication log makes to the index, in byte order, with one change per row.
///
/// A run never changes. Where two runs have the same row, the later one counts.
final class IndexRun: Sendable {
    /// A table file with consecutive lists of a stored run.
    struct Part: Sendable {
        let id: UInt64
        let count: Int
        let last: [UInt8]

        /// Returns where a row would be among the part's keys.
        static func key(_ id: UInt64, _ row: [UInt8]) -> [UInt8] { [UInt8](ordered: id) + row }

        /// Returns the last row of the list at an iterator, or `nil` if that list isn't this part's.
        static func lastRow(of id: UInt64, at lists: borrowing RowIterator) throws -> UnsafeRawBufferPointer? {
            guard lists.isValid else {
                try lists.check()
                return nil
            }
            var key = RowReader(lists.key, "index key")
            return try key.ordered() == id ? key.remainder() : nil
        }
    }

    /// Makes a run in memory from rows that ascend.
    struct Builder {
        private var writer: ListWriter = ListWriter()
        private var lists: [ListRow] = []
        private var count: Int = 0

        mutating func append(_ row: UnsafeRawBufferPointer, isDeletion: Bool) {
            count += 1
            if let list = writer.append(row, isDeletion: isDeletion) { lists.append(list) }
        }

        mutating func finish() -> IndexRun {
            if let list = writer.finish() { lists.append(list) }
            return IndexRun(lists: lists, parts: [], count: count)
        }
    }

    /// A run is either in memory, as lists, or stored, as parts.
    private let lists: [ListRow]
    let parts: [Part]
    let count: Int

    private init(lists: [ListRow], parts: [Part], count: Int) {
        (self.lists, self.parts, self.count) = (lists, parts, count)
    }

    convenience init(_ parts: [Part]) {
        self.init(lists: [], parts: parts, count: parts.reduce(0) { $0 + $1.count })
    }

    /// Returns the place of the part that would have a row, which may be past the last one.
    func placeOfPart(for row: [UInt8]) -> Int { parts.partitioningIndex { !$0.last.precedes(row) } }

    /// Gives a reader the first list that ends at or after `row`, and returns whether there is one.
    func load(_ row: [UInt8], into reader: inout ListReader, from stored: borrowing RowIterator) throws -> Bool {
        guard !parts.isEmpty else {
            let place: Int = lists.partitioningIndex { !$0.last.precedes(row) }
            guard place < lists.count else { return false }
            let list: ListRow = lists[place]
            list.value.withUnsafeBytes { value in list.last.withUnsafeBytes { reader.load(value, last: $0) } }
            return true
        }
        guard let part = parts[placeOfPart(for: row)...].first else { return false }
        stored.seek(Part.key(part.id, row))
        guard let last = try Part.lastRow(of: part.id, at: stored) else { throw MalformedRow(what: "index") }
        reader.load(stored.value, last: last)
        return true
    }

    /// Returns the last row of the last list that ends before `row`.
    func endOfList(before row: [UInt8], in stored: borrowing RowIterator) throws -> [UInt8]? {
        guard !parts.isEmpty else { return lists[..<lists.partitioningIndex { !$0.last.precedes(row) }].last?.last }
        let place: Int = placeOfPart(for: row)
        if place < parts.count {
            stored.seek(before: Part.key(parts[place].id, row))
            if let last = try Part.lastRow(of: parts[place].id, at: stored) { return [UInt8](last) }
        }
        return parts[..<place].last?.last
    }
}

/// Decides which of the latest runs are worth merging.
struct MergePolicy {
    /// A run is merged once the later ones together are this many times its size. A higher ratio rewrites rows less
    /// often, and leaves each walk more runs to read.
    let ratio: Int
    /// A run with fewer rows is always merged.
    let least: Int
    /// The most rows that one merge may read.
    var most: Int = .max

    /// Returns the last of `runs` that are due to be merged with `added` later rows.
    func due(_ runs: ArraySlice<IndexRun>, with added: Int) -> ArraySlice<IndexRun> {
        var (first, later) = (runs.endIndex, added)
        for place in runs.indices.reversed() {
            let count: Int = runs[place].count
            guard later + count <= most else { break }
            if count < least || count * ratio <= later { first = place }
            later += count
        }
        return runs[first...]
    }
}

extension Sequence<IndexRun> {
    var rowCount: Int { reduce(0) { $0 + $1.count } }
}
