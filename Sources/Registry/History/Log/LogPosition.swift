import Numbering

/// A place in the log. The bytes are those of a `LogRow` without its prefix and stream, so the newest place is the least.
struct LogPosition: Comparable, Sendable {
    let bytes: [UInt8]

    init(cursor: [UInt8]) { bytes = cursor + repeatElement(0, count: max(0, 12 - cursor.count)) }

    init(row: some Collection<UInt8>) {
        bytes = Array(row.prefix(LogRow.dayEnd).dropFirst()) + row.dropFirst(LogRow.streamEnd)
    }

    /// Without a version, this is the place before every change of that time.
    init(_ time: Timestamp, version: UInt64 = .max, name: [UInt8] = []) {
        var row: [UInt8] = []
        name.withUnsafeBytes { LogRow.row(0, 0, time, version, $0) { row = [UInt8]($0) } }
        self.init(row: row)
    }

    var day: [UInt8] { Array(bytes[..<4]) }
    /// The time and version.
    var moment: [UInt8] { Array(bytes[..<12]) }
    /// What follows the stream in a row.
    var rest: ArraySlice<UInt8> { bytes[4...] }
    /// 0 for a job.
    var version: UInt64 { field(at: 8) }
    /// A record's key, an account's alias or a job's digest.
    var name: ArraySlice<UInt8> { bytes[12...] }
    var time: Timestamp {
        Timestamp(millisecondsSinceEpoch: field(at: 0) * Timestamp.millisecondsPerDay + field(at: 4))
    }

    private func field(at start: Int) -> UInt64 { UInt64(~UInt32(bytes[start..<start + 4].bigEndianValue)) }

    static func < (one: LogPosition, other: LogPosition) -> Bool { one.bytes.lexicographicallyPrecedes(other.bytes) }
}
