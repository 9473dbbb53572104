/// The yearly rule that ends a tz database file: two offsets, and the days on which the clocks change between them.
///
/// Source: POSIX (the `TZ` variable) and RFC 9636, section 3.3.
struct DaylightSavingRule: Sendable {
    /// A change of offset on a given weekday of a month, such as `M3.2.0/2`: the second Sunday of March at 2:00.
    private struct Change: Sendable {
        let month: Int
        /// The week of the month, where 5 is the last.
        let week: Int
        /// The weekday, where 0 is Sunday.
        let weekday: Int
        /// The local time before the change, in seconds after midnight.
        let time: Int

        init?(_ text: Substring) {
            let parts = text.split(separator: "/")
            let date = text.dropFirst().prefix { $0 != "/" }.split(separator: ".").compactMap { Int($0) }
            guard text.first == "M", date.count == 3, (1...5).contains(date[1]), (0...6).contains(date[2]),
                let time = parts.count > 1 ? DaylightSavingRule.seconds(parts[1]) : 7_200
            else { return nil }
            (month, week, weekday, self.time) = (date[0], date[1], date[2], time)
        }

        /// Returns the local time of the change, in seconds since 1970.
        func clock(in year: Int) -> Int? {
            guard let first = CivilDate(year: year, month: month, day: 1)?.daysSinceEpoch else { return nil }
            // January 1, 1970 was a Thursday.
            let day = first + (weekday + 7 - (first + 4) % 7) % 7 + 7 * (week - 1)
            return (CivilDate(daysSinceEpoch: day).month == month ? day : day - 7) * 86_400 + time
        }
    }

    private let standardOffset: Int
    private let daylightOffset: Int
    private let start: Change
    private let end: Change

    /// Returns `nil` if the text describes a fixed offset.
    init?(_ text: String) {
        let parts = text.split(separator: ",")
        guard parts.count == 3, let start = Change(parts[1]), let end = Change(parts[2]) else { return nil }
        // A name is either letters or text in angle brackets. The offset after it counts westward.
        var isQuoted = false
        let offsets = parts[0].split { character in
            defer { isQuoted = character == "<" || isQuoted && character != ">" }
            return isQuoted || character == "<" || character.isLetter
        }.compactMap(Self.seconds)
        guard let standard = offsets.first else { return nil }
        standardOffset = -standard
        daylightOffset = offsets.count > 1 ? -offsets[1] : 3_600 - standard
        (self.start, self.end) = (start, end)
    }

    /// Returns a year's changes in chronological order: seconds since 1970, and the new offset.
    func changes(in year: Int) -> [(time: Int, offset: Int)] {
        guard let start = start.clock(in: year), let end = end.clock(in: year) else { return [] }
        return [(start - standardOffset, daylightOffset), (end - daylightOffset, standardOffset)].sorted { $0.0 < $1.0 }
    }

    /// Parses a signed time such as `5`, `-1` or `3:30`.
    private static func seconds(_ text: Substring) -> Int? {
        let parts = text.split(separator: ":").compactMap { Int16($0) }
        guard !parts.isEmpty else { return nil }
        let seconds = zip(parts, [3_600, 60, 1]).reduce(0) { $0 + Int($1.0.magnitude) * $1.1 }
        return text.first == "-" ? -seconds : seconds
    }
}
