import Numbering
import Replication

/// Times in words: how long ago, and when exactly.
enum TimeWords {
    /// As `just now`, `5 min ago`, `3 d ago`.
    static func ago(_ time: Timestamp, now: Timestamp) -> String {
        guard time < now else { return "just now" }
        let seconds = Double(now.millisecondsSinceEpoch - time.millisecondsSinceEpoch) / 1_000
        return seconds < 1 ? "\(Int(seconds * 10)) tenths of a second ago" : length(seconds) + " ago"
    }

    /// As `in 5 min`.
    static func ahead(_ time: Timestamp, now: Timestamp) -> String {
        guard now < time else { return "now" }
        return "in " + length(Double(time.millisecondsSinceEpoch - now.millisecondsSinceEpoch) / 1_000)
    }

    /// What is left until then, as `6 d 23 h`.
    static func left(_ time: Timestamp, now: Timestamp) -> String {
        guard now < time else { return "no time" }
        let minutes = (time.millisecondsSinceEpoch - now.millisecondsSinceEpoch) / 60_000
        let (days, hours) = (minutes / 1_440, minutes / 60 % 24)
        if days > 0 { return "\(days) d \(hours) h" }
        return hours > 0 ? "\(hours) h \(minutes % 60) min" : "\(max(1, minutes)) min"
    }

    /// How far away, on whichever side of now.
    static func distance(_ time: Timestamp, now: Timestamp) -> String {
        now < time ? ahead(time, now: now) : ago(time, now: now)
    }

    /// How far a node's clock is from a majority's, as `4 d ahead`.
    static func offset(of clock: ClockStanding) -> String {
        guard clock.isOff else { return "right" }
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

    /// As `12 March 2026`, in UTC.
    static func date(_ time: Timestamp) -> String {
        let text = time.description
        let parts = text.prefix(10).split(separator: "-").compactMap { Int($0) }
        guard parts.count == 3 else { return text }
        return "\(parts[2]) \(months[parts[1] - 1]) \(parts[0])"
    }

    /// From that of 1970-01-01 on.
    private static let weekdays = [
        "Thursday", "Friday", "Saturday", "Sunday", "Monday", "Tuesday", "Wednesday",
    ]

    /// What clocks of a place show, as `Saturday, 16 January 2027, 22:00 New York time`.
    static func clock(_ time: Timestamp, _ zone: CivilZone) -> String {
        let reading = zone.reading(time)
        let weekday = weekdays[Int(reading.millisecondsSinceEpoch / 86_400_000 % 7)]
        return "\(weekday), \(date(reading)), \(reading.description.dropFirst(11).prefix(5)) \(name(of: zone))"
    }

    private static let zoneAbbreviations = [
        "America/Halifax": "AT", "America/New_York": "ET", "America/Chicago": "CT", "America/Denver": "MT",
        "America/Los_Angeles": "PT",
    ]

    /// A due date in the number's time zone, such as `Sat, Jan 9, 10:00 PM ET`.
    static func dueDate(_ time: Timestamp, _ zone: CivilZone) -> String {
        let reading = zone.reading(time)
        let parts = reading.description.prefix(16).split { !$0.isNumber }.compactMap { Int($0) }
        guard parts.count == 5 else { return clock(time, zone) }
        let (month, day, hour, minute) = (parts[1], parts[2], parts[3], parts[4])
        let weekday = weekdays[Int(reading.millisecondsSinceEpoch / 86_400_000 % 7)]
        let timeOfDay = "\((hour + 11) % 12 + 1):\(minute < 10 ? "0" : "")\(minute) \(hour < 12 ? "AM" : "PM")"
        let zoneName = zoneAbbreviations[zone.name] ?? name(of: zone)
        return "\(weekday.prefix(3)), \(months[month - 1].prefix(3)) \(day), \(timeOfDay) \(zoneName)"
    }

    /// As `New York time`; what has no place is called by its own name.
    static func name(of zone: CivilZone) -> String {
        zone.name.split(separator: "/").dropFirst().last.map { $0.replacing("_", with: " ") + " time" } ?? zone.name
    }

    /// As `12 March 2026, 12:00:03 UTC`.
    static func exact(_ time: Timestamp) -> String {
        date(time) + ", " + time.description.dropFirst(11).prefix(8) + " UTC"
    }
}
