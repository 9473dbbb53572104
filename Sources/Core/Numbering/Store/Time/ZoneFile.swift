/// One zone of the tz database, read from its compiled file.
///
/// Source: RFC 9636 (TZif), version 2 and later.
package struct ZoneFile: Sendable {
    /// The UTC offset before the first change, in seconds.
    private let firstOffset: Int
    /// The listed changes in chronological order: seconds since 1970, and the new offset.
    private let changes: [(time: Int, offset: Int)]
    /// The rule for the times after the last listed change, if the zone keeps observing daylight saving time.
    private let rule: DaylightSavingRule?

    private static let headerLength = 44

    /// Returns `nil` if the file is damaged or has another format.
    package init?(_ bytes: [UInt8]) {
        func number(at start: Int, length: Int) -> Int {
            let part = bytes[start..<start + length]
            return part.dropFirst().reduce(Int(Int8(bitPattern: bytes[start]))) { $0 << 8 | Int($1) }
        }
        /// Returns the counts of changes and offsets in the block at `start`, and where the block ends.
        func block(at start: Int, timeLength: Int) -> (changes: Int, offsets: Int, end: Int)? {
            guard bytes.count >= start + Self.headerLength, bytes[start...].starts(with: "TZif".utf8) else {
                return nil
            }
            let counts = (0..<6).map { number(at: start + 20 + 4 * $0, length: 4) }
            let lengths = [1, 1, timeLength + 4, timeLength + 1, 6, 1]
            let end = zip(counts, lengths).reduce(start + Self.headerLength) { $0 + $1.0 * $1.1 }
            return counts.allSatisfy { $0 >= 0 } && end <= bytes.count ? (counts[3], counts[4], end) : nil
        }
        // The first block has 32-bit times and is only for old readers.
        guard let start = block(at: 0, timeLength: 4)?.end, let block = block(at: start, timeLength: 8) else {
            return nil
        }
        let times = start + Self.headerLength
        let kinds = times + 8 * block.changes
        let offsets = (0..<block.offsets).map { number(at: kinds + block.changes + 6 * $0, length: 4) }
        guard let first = offsets.first, bytes[kinds..<kinds + block.changes].allSatisfy({ $0 < offsets.count }) else {
            return nil
        }
        firstOffset = first
        changes = (0..<block.changes).map { (number(at: times + 8 * $0, length: 8), offsets[Int(bytes[kinds + $0])]) }
        rule = DaylightSavingRule(String(decoding: bytes[block.end...].filter { $0 != 0x0A }, as: UTF8.self))
    }

    /// Returns the zone's offsets from the year before `time` to two years after it.
    ///
    /// Ports last for days and port orders are placed at most months ahead, so that covers every relevant change.
    package func civilZone(named name: String, around time: Timestamp) -> CivilZone {
        let now = Int(time.millisecondsSinceEpoch / 1_000)
        let (start, end) = (max(0, now - 400 * 86_400), now + 800 * 86_400)
        let year = CivilDate(daysSinceEpoch: now / 86_400).year
        let lastListed = changes.last?.time ?? .min
        let ruled = (year - 3...year + 3).flatMap { rule?.changes(in: $0) ?? [] }.filter { $0.time > lastListed }
        let all = changes + ruled
        return CivilZone(
            name: name,
            offset: all.last { $0.time <= start }?.offset ?? firstOffset,
            changes: all.filter { $0.time > start && $0.time < end }.map {
                CivilZone.Change(at: Timestamp(millisecondsSinceEpoch: UInt64($0.time) * 1_000), to: $0.offset)
            }
        )
    }
}
