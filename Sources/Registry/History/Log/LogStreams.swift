import Algorithms
import Numbering
import Wire

/// Merges the streams of `LogRow` that a reader wants.
struct LogStreams: Sendable {
    typealias Place = (position: LogPosition, carrier: OCN?)

    /// The packed OCNs in ascending order, or `nil` for every carrier that the reader is not barred from.
    private let carriers: [UInt32]?
    private let authors: Set<UInt16>?
    private let isForAdministrators: Bool
    private let since: Timestamp
    private let reader: Caller

    init(_ carriers: [UInt32]?, _ actors: [String]?, ofAdministrators: Bool, since: Timestamp, _ reader: Caller) {
        // A shared cluster stores an address as its pseudonym.
        let stored: [String]? = actors?.flatMap { [$0, MailAddress($0)?.pseudonym.text ?? $0] }
        authors = stored.map { Set($0.map { LogRow.author(VersionStamp.author(named: $0)) }) }
        (self.carriers, isForAdministrators, self.since, self.reader) = (
            carriers?.sorted(), ofAdministrators, since, reader
        )
    }

    /// Returns the next `count` places, or fewer at the end of the log.
    func places(after last: LogPosition, count: Int, in view: any LocalView) -> [Place] {
        let end = LogPosition(since, version: 0, name: [0xff, 0xff])
        let walk: any IndexRows = view.index(prefix: LogRow.prefix, from: LogRow.prefix + last.day)
        var found: [Place] = []
        while let first = walk.row {
            let (day, stream) = (Array(first[..<LogRow.dayEnd]), Array(first[..<LogRow.streamEnd]))
            let limit: LogPosition = found.count < count ? end : found[count - 1].position
            guard !limit.day.lexicographicallyPrecedes(day.dropFirst()) else { break }
            let holder = UInt32(stream[LogRow.dayEnd..<LogRow.carrierEnd].bigEndianValue)
            guard carriers?.contains(holder) ?? (holder != LogRow.takenByJob) else {
                _ = walk.advance(to: day + ((carriers ?? [holder + 1]).first { $0 > holder }?.bigEndianBytes ?? [0xff]))
                continue
            }
            let (ocn, author) = (OCN(packed: holder), UInt16(stream[LogRow.carrierEnd...].bigEndianValue))
            if !reader.isBarred(from: ocn), !isForAdministrators || author >= LogRow.administrator,
                authors?.contains(author & ~LogRow.administrator) != false
            {
                if day.dropFirst().elementsEqual(last.day) { _ = walk.advance(to: stream + last.rest + [0]) }
                take(stream, of: ocn, from: walk, before: end, count: count, into: &found)
            }
            // No time has all bits set, together with all those of a version and a name.
            _ = walk.advance(to: stream + repeatElement(0xff, count: 17))
        }
        return found
    }

    private func take(
        _ stream: [UInt8],
        of ocn: OCN?,
        from walk: any IndexRows,
        before end: LogPosition,
        count: Int,
        into found: inout [Place]
    ) {
        while let row = walk.row, row.starts(with: stream) {
            let position = LogPosition(row: row)
            guard position < (found.count < count ? end : found[count - 1].position) else { return }
            let index: Int = found.partitioningIndex { $0.position >= position }
            // A port-out, or an administrator's job, has a row for each of its carriers.
            if index == found.count || found[index].position != position { found.insert((position, ocn), at: index) }
            if found.count > count { found.removeLast() }
            walk.next()
        }
    }
}
