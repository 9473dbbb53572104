/// Reads several runs as one: each row once, in byte order, with its latest change. Deleted rows are included.
///
/// It reads the table files that existed when it was created, even if they are deleted later.
struct MergedRuns: ~Copyable {
    /// Oldest first.
    private let runs: [IndexRun]
    private let stored: RowIterator
    private let readers: UnsafeMutablePointer<ListReader>
    /// The places of the `count` runs that have rows left, by their current rows, highest first. Those rows all differ.
    private let order: UnsafeMutablePointer<Int>
    private var count: Int = 0
    /// How many lists it has read from table files.
    private(set) var loads: Int = 0

    /// Creates a reader that has no row until `seek` is called. For `isPassing`, see `RowIterator`.
    init(_ runs: [IndexRun], in database: OpenDatabase, isPassing: Bool) {
        RocksDBCounters.switchOff()
        self.runs = runs
        stored = RowIterator(database, .lists, to: nil, isPassing: isPassing)
        readers = .allocate(capacity: runs.count)
        readers.initialize(repeating: ListReader(), count: runs.count)
        order = .allocate(capacity: runs.count)
        order.initialize(repeating: 0, count: runs.count)
    }

    deinit {
        for run in runs.indices { readers[run].deallocate() }
        readers.deallocate()
        order.deallocate()
    }

    /// The current row, which is valid until the reader moves, or `nil` after the last one.
    var row: UnsafeRawBufferPointer? { count > 0 ? readers[order[count - 1]].row : nil }

    var isDeletion: Bool { count > 0 && readers[order[count - 1]].isDeletion }

    /// Moves to the first row at or after `row`, in either direction.
    mutating func seek(_ row: [UInt8]) throws {
        count = 0
        for run in runs.indices where try load(row, in: run) && skip(to: row, in: run) { try enter(run) }
    }

    /// Moves forward to the first row at or after `row`.
    mutating func advance(to row: [UInt8]) throws {
        while self.row?.precedes(row) == true {
            count -= 1
            let run: Int = order[count]
            if readers[run].last.precedes(row), try !load(row, in: run) { continue }
            if try skip(to: row, in: run) { try enter(run) }
        }
    }

    mutating func next() throws {
        guard count > 0 else { return }
        count -= 1
        let run: Int = order[count]
        if try step(run) { try enter(run) }
    }

    /// Returns a row shortly before `row`, or `nil` if no run has more than one list's rows before it.
    func start(before row: [UInt8]) throws -> [UInt8]? {
        var ends: [[UInt8]] = []
        for run in runs {
            if let end = try run.endOfList(before: row, in: stored) { ends.append(end) }
        }
        return ends.max { $0.precedes($1) }
    }

    /// Moves a run to the first row of the list that reaches `row`. Like the next two, it returns `false` at the end.
    private mutating func load(_ row: [UInt8], in run: Int) throws -> Bool {
        guard try runs[run].load(row, into: &readers[run], from: stored) else { return false }
        if !runs[run].parts.isEmpty { loads += 1 }
        return try readers[run].next()
    }

    private mutating func skip(to row: [UInt8], in run: Int) throws -> Bool {
        try row.withUnsafeBytes { row in
            while readers[run].row.compared(to: row) < 0 {
                guard try step(run) else { return false }
            }
            return true
        }
    }

    private mutating func step(_ run: Int) throws -> Bool {
        if try readers[run].next() { return true }
        return try load([UInt8](readers[run].last) + [0], in: run)
    }

    /// Adds a run to `order`. Of two runs at the same row, the earlier one moves on.
    private mutating func enter(_ entering: Int) throws {
        var (run, low, high) = (entering, 0, count)
        while low < high {
            let middle: Int = (low + high) / 2
            let other: Int = order[middle]
            let difference: Int = readers[run].row.compared(to: readers[other].row)
            if difference > 0 {
                high = middle
            } else if difference < 0 {
                low = middle + 1
            } else {
                (order[middle], run) = (max(run, other), min(run, other))
                guard try step(run) else { return }
                (low, high) = (0, middle)
            }
        }
        (order + low + 1).update(from: order + low, count: count - low)
        order[low] = run
        count += 1
    }
}
