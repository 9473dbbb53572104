extension Timestamp: CustomStringConvertible {
    /// The time in RFC 3339 format, in UTC and with milliseconds, such as `"2026-01-31T12:00:00.123Z"`. The text always
    /// has 24 characters.
    public var description: String {
        let days = millisecondsSinceEpoch / Self.millisecondsPerDay
        let time = millisecondsSinceEpoch % Self.millisecondsPerDay
        let date = CivilDate(daysSinceEpoch: Int(days))
        return String(unsafeUninitializedCapacity: 24) { buffer in
            var end = 0
            func append(_ byte: UInt8) {
                buffer.initializeElement(at: end, to: byte)
                end += 1
            }
            func append(_ value: Int, divisor: Int) {
                var divisor = divisor
                while divisor > 0 {
                    append(UInt8(0x30 + value / divisor % 10))
                    divisor /= 10
                }
            }
            append(date.year, divisor: 1000)
            append(0x2D)
            append(date.month, divisor: 10)
            append(0x2D)
            append(date.day, divisor: 10)
            append(0x54)
            append(Int(time / 3_600_000), divisor: 10)
            append(0x3A)
            append(Int(time / 60_000 % 60), divisor: 10)
            append(0x3A)
            append(Int(time / 1000 % 60), divisor: 10)
            append(0x2E)
            append(Int(time % 1000), divisor: 100)
            append(0x5A)
            return end
        }
    }

    /// Parses RFC 3339 in UTC, such as `2026-01-31T12:00:00Z`. Up to nine fractional digits are allowed, but only the
    /// first three are kept.
    ///
    /// Returns `nil` for offsets other than `Z`, nonexistent dates, second 60 and years before 1970. For user input,
    /// use `init(typed:day:)`.
    public init?(_ text: some StringProtocol) {
        var parser = TimeParser(text.utf8)
        guard let date = parser.date(), parser.skip("T"), let time = parser.time(needsSeconds: true), parser.skip("Z"),
            parser.isAtEnd
        else {
            return nil
        }
        self.init(millisecondsSinceEpoch: UInt64(date.daysSinceEpoch * Int(Self.millisecondsPerDay) + time))
    }
}
