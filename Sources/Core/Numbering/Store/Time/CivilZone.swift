/// A time zone: its UTC offsets and the times at which they change.
package struct CivilZone: Hashable, Sendable {
    /// A new UTC offset, in seconds, and the time at which it takes effect. The offset is negative west of Greenwich.
    package struct Change: Hashable, Sendable {
        package let time: Timestamp
        package let offset: Int

        package init(at time: Timestamp, to offset: Int) {
            self.time = time
            self.offset = offset
        }
    }

    /// The zone's name in the tz database.
    package let name: String
    /// The UTC offset before the first change, in seconds.
    private let offset: Int
    /// The offset changes, in chronological order.
    private let changes: [Change]

    /// Whether times are written as in most of the world, such as `Sat 9 Jan, 22:00`.
    var isDayFirst = false

    package static let utc = CivilZone(name: "UTC", offset: 0)

    /// `changes` must be in chronological order and cover all dates that will be queried.
    package init(name: String, offset: Int, changes: [Change] = []) {
        self.name = name
        self.offset = offset
        self.changes = changes
    }

    /// Returns the local date, as days since 1970-01-01, and the local hour.
    func local(_ time: Timestamp) -> (day: Int, hour: Int) {
        let seconds = Int(time.millisecondsSinceEpoch / 1_000) + offset(at: time)
        let day = seconds >= 0 ? seconds / 86_400 : -1
        return (day, (seconds - 86_400 * day) / 3_600)
    }

    /// Formats the local time with the zone's name, such as `2026-12-26 22:00 America/New_York`. A time that
    /// occurs twice has its offset too, such as `2026-11-01 01:30-04:00 America/New_York`.
    package func clock(_ time: Timestamp) -> String {
        let shown = reading(time).description
        return "\(shown.prefix(10)) \(shown.dropFirst(11).prefix(5))\(distinguishingOffset(at: time) ?? "") \(name)"
    }

    /// Returns the UTC offset, such as `-04:00`, if the local time occurs twice because the clocks are set back.
    package func distinguishingOffset(at time: Timestamp) -> String? {
        let seconds = Int(time.millisecondsSinceEpoch / 1_000)
        let own = offset(at: time)
        let nearby = [seconds - 86_400, seconds + 86_400].map { offset(at: Self.timestamp($0)) }
        guard nearby.contains(where: { $0 != own && offset(at: Self.timestamp(seconds + own - $0)) == $0 }) else {
            return nil
        }
        return (own < 0 ? "-" : "+") + String(Self.timestamp(abs(own)).description.dropFirst(11).prefix(5))
    }

    /// Shifts a timestamp by the zone's offset, so that its UTC description shows the local date and time.
    package func reading(_ time: Timestamp) -> Timestamp {
        Self.timestamp(Int(time.millisecondsSinceEpoch / 1_000) + offset(at: time))
    }

    private func offset(at time: Timestamp) -> Int { changes.last { $0.time <= time }?.offset ?? offset }

    /// Returns the first instant at which the local time reaches the given hour on the given day. If a clock change
    /// skips the hour, the result is the instant of the clock change.
    func instant(day: Int, hour: Int) -> Timestamp { instant(showing: 86_400 * day + 3_600 * hour) }

    /// Returns the first instant at which the local time reaches `clock`, which is given in seconds since 1970-01-01.
    func instant(showing clock: Int) -> Timestamp {
        var (offset, start) = (offset, Timestamp.epoch)
        for change in changes {
            let time = Self.timestamp(clock - offset)
            if time < change.time { return max(time, start) }
            (offset, start) = (change.offset, change.time)
        }
        return max(Self.timestamp(clock - offset), start)
    }

    private static func timestamp(_ seconds: Int) -> Timestamp {
        Timestamp(millisecondsSinceEpoch: UInt64(max(seconds, 0)) * 1_000)
    }
}
