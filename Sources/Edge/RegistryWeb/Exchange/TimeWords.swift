import Numbering
import Replication

/// Formats relative and absolute times.
enum TimeWords {
    /// Formats a past time, such as `just now`, `5 min ago` or `3 d ago`.
    static func ago(_ time: Timestamp, now: Timestamp) -> String {
        guard time < now else { return "just now" }
        let seconds = Double(now.millisecondsSinceEpoch - time.millisecondsSinceEpoch) / 1_000
        return seconds < 1 ? "0.\(Int(seconds * 10)) s ago" : length(seconds) + " ago"
    }

    /// Formats a future time, such as `in 5 min`.
    static func ahead(_ time: Timestamp, now: Timestamp) -> String {
        guard now < time else { return "now" }
        return "in " + length(Double(time.millisecondsSinceEpoch - now.millisecondsSinceEpoch) / 1_000)
    }

    /// The time remaining, such as `6 d 23 h`.
    static func left(_ time: Timestamp, now: Timestamp) -> String {
        guard now < time else { return "no time" }
        let minutes = (time.millisecondsSinceEpoch - now.millisecondsSinceEpoch) / 60_000
        let (days, hours) = (minutes / 1_440, minutes / 60 % 24)
        if days > 0 { return "\(days) d \(hours) h" }
        return hours > 0 ? "\(hours) h \(minutes % 60) min" : "\(max(1, minutes)) min"
    }

    /// A relative time in the past or the future.
    static func distance(_ time: Timestamp, now: Timestamp) -> String {
        now < time ? ahead(time, now: now) : ago(time, now: now)
    }

    /// A node's clock skew from the majority, such as `4 d ahead`.
    static func offset(of clock: ClockStanding) -> String {
        guard clock.isOff else { return "in sync" }
        let length = length(Double(clock.offsetMicroseconds.magnitude) / 1e6)
        return length + (clock.offsetMicroseconds > 0 ? " ahead" : " behind")
    }

    private static func length(_ seconds: Double) -> String {
        switch seconds {
        case ..<60: "\(max(1, Int(seconds))) s"
        case ..<3_600: "\(Int(seconds / 60)) min"
        case ..<86_400: "\(Int(seconds / 3_600)) h"
        case ..<(86_400 * 60): "\(Int(seconds / 86_400)) d"
        default: "\(Int(seconds / 86_400 / 30)) months"
        }
    }

    private static let months = [
        "January", "February", "March", "April", "May", "June", "July", "August", "September", "October", "November",
        "December",
    ]

    /// The date in UTC, such as `Mar 12, 2026`.
    static func date(_ time: Timestamp) -> String {
        let text = time.description
        let parts = text.prefix(10).split(separator: "-").compactMap { Int($0) }
        guard parts.count == 3 else { return text }
        return "\(months[parts[1] - 1].prefix(3)) \(parts[2]), \(parts[0])"
    }

    /// The weekday names, starting with Thursday because January 1, 1970 was a Thursday.
    private static let weekdays = [
        "Thursday", "Friday", "Saturday", "Sunday", "Monday", "Tuesday", "Wednesday",
    ]

    /// The local date and time, such as `Sat, Jan 16, 2027, 10:00 PM ET`.
    static func clock(_ time: Timestamp, _ zone: CivilZone) -> String {
        let reading = zone.reading(time)
        return "\(weekday(reading)), \(date(reading)), \(timeOfDay(reading)) \(abbreviation(of: zone, at: time))"
    }

    /// Like `clock`, but shows midnight as 11:59 PM on the previous day. If midnight were shown as 12:00 AM, readers
    /// might think that they have one more day to respond.
    static func deadline(_ time: Timestamp, _ zone: CivilZone) -> String {
        let isMidnight = zone.reading(time).millisecondsSinceEpoch % 86_400_000 == 0
        return clock(isMidnight ? time.adding(milliseconds: -60_000) : time, zone)
    }

    private static let zoneAbbreviations = [
        "America/Halifax": "AT", "America/New_York": "ET", "America/Chicago": "CT", "America/Denver": "MT",
        "America/Los_Angeles": "PT",
    ]

    /// A due date in the number's time zone, such as `Sat, Jan 9, 10:00 PM ET`.
    static func dueDate(_ time: Timestamp, _ zone: CivilZone) -> String {
        let reading = zone.reading(time)
        let day = date(reading).prefix { $0 != "," }
        return "\(weekday(reading)), \(day), \(timeOfDay(reading)) \(abbreviation(of: zone, at: time))"
    }

    private static func weekday(_ reading: Timestamp) -> Substring {
        weekdays[Int(reading.millisecondsSinceEpoch / 86_400_000 % 7)].prefix(3)
    }

    private static func timeOfDay(_ reading: Timestamp, showsSeconds: Bool = false) -> String {
        let hour = Int(reading.millisecondsSinceEpoch / 3_600_000 % 24)
        let rest = reading.description.dropFirst(13).prefix(showsSeconds ? 6 : 3)
        return "\((hour + 11) % 12 + 1)\(rest) \(hour < 12 ? "AM" : "PM")"
    }

    private static func abbreviation(of zone: CivilZone, at time: Timestamp) -> String {
        let short = zoneAbbreviations[zone.name] ?? name(of: zone)
        return zone.distinguishingOffset(at: time).map { "\(short) (UTC\($0))" } ?? short
    }

    /// A zone's name, such as `New York time`. A zone without a city keeps its identifier.
    static func name(of zone: CivilZone) -> String {
        zone.name.split(separator: "/").dropFirst().last.map { $0.replacing("_", with: " ") + " time" } ?? zone.name
    }

    /// Formats an exact time in UTC, such as `Mar 12, 2026, 12:00:03 PM UTC`.
    static func exact(_ time: Timestamp) -> String {
        "\(date(time)), \(timeOfDay(time, showsSeconds: true)) UTC"
    }
}
