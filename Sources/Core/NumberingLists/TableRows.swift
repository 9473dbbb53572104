import Formats

/// The nonempty rows of a table. They are parsed on demand, so a reader that stops has paid only for what it took.
package struct TableRows {
    /// Returns the next piece of a file, or `nil` at its end.
    package typealias Source = () throws -> [UInt8]?

    /// How many rows are examined to tell what a column holds.
    static let sampleSize: Int = 2_000
    /// The most cells to keep in memory. Each takes some, even if it is empty.
    static let cellLimit: Int = 4_000_000

    package private(set) var reader: TableReader
    private let source: Source
    private var waiting: ArraySlice<CSVRecord> = []
    private var cellCount: Int = 0
    private var isFinished: Bool = false

    package init(_ reader: TableReader, source: @escaping Source) {
        (self.reader, self.source) = (reader, source)
    }

    /// Reads an upload, for as long as its client waits.
    package init(_ bytes: [UInt8], _ reader: TableReader) {
        // Text that was pasted from a file can still have that file's byte order mark.
        var rest: ArraySlice<UInt8> = bytes.trimmingPrefix("\u{FEFF}".utf8)
        self.init(reader) {
            guard !Reading.isAbandoned else { throw TableProblem.abandoned }
            let piece = rest.prefix(1 << 14)
            rest = rest.dropFirst(piece.count)
            return piece.isEmpty ? nil : Array(piece)
        }
    }

    /// Returns up to `count` of the first rows without consuming them. After that, the header row is known.
    mutating func peek(_ count: Int) throws -> [CSVRecord] {
        while waiting.count < count, cellCount < Self.cellLimit, !isFinished { try readOn() }
        return Array(waiting.prefix(count))
    }

    mutating func next() throws -> CSVRecord? {
        while waiting.isEmpty, !isFinished { try readOn() }
        return waiting.popFirst()
    }

    private mutating func readOn() throws {
        var records: [CSVRecord] = []
        let add = { (record: CSVRecord) in if !record.isEmpty { records.append(record) } }
        if let bytes = try source() {
            try reader.read(bytes, add)
        } else {
            isFinished = true
            try reader.finish(add)
        }
        for record in records { cellCount += record.size / 16 }
        if waiting.isEmpty { waiting = records[...] } else { waiting += records }
    }
}
