import Algorithms
import Numbering

/// Merges the streams of `LogRow` that a reader wants.
struct LogStreams: Sendable {
    typealias Place = (position: LogPosition, carrier: OCN?)

    /// `nil` for every carrier that the reader is not barred from.
    let carrier: OCN?
    let authors: Set<UInt16>?
    let since: Timestamp
    let reader: Caller

    /// Returns the next `count` places, or fewer at the end of the log.
    func places(after last: LogPosition, count: Int, in view: any LocalView) -> [Place] {
        let (end, own): (LogPosition, [UInt8]?) = (
            LogPosition(since, version: 0, name: [0xff, 0xff]), carrier?.packed.bigEndianBytes
        )
        let walk: any IndexRows = view.index(prefix: LogRow.prefix, from: LogRow.prefix + last.day)
        var found: [Place] = []
        while let first = walk.row {
            let (day, stream) = (Array(first[..<LogRow.dayEnd]), Array(first[..<LogRow.streamEnd]))
            let limit: LogPosition = found.count < count ? end : found[count - 1].position
            guard !limit.day.lexicographicallyPrecedes(day.dropFirst()) else { break }
            let holder: ArraySlice<UInt8> = stream[LogRow.dayEnd..<LogRow.carrierEnd]
            if let own, !holder.elementsEqual(own) {
                _ = walk.advance(to: day + (holder.lexicographicallyPrecedes(own) ? own : [0xff]))
                continue
            }
            let ocn: OCN? = OCN(packed: UInt32(holder.bigEndianValue))
            if !reader.isBarred(from: ocn),
                authors?.contains(UInt16(stream[LogRow.carrierEnd...].bigEndianValue)) != false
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
