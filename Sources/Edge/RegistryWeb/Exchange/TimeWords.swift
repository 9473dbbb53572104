import Numbering
import Registry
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

    /// A date, such as `Mar 12, 2026`.
    static func date(_ time: Timestamp, _ zone: CivilZone) -> String {
        zone.written(for: PageCountry.current.plan).day(time, showsYear: true)
    }
}

extension Site {
    /// The zone of the number that the page is about, or else that of the home country.
    var pageZone: CivilZone { records.localZone(of: PageCountry.current.number) }

    /// Formats a time, such as `Sat, Jan 9, 10:00 PM ET`. A port's times are in its number's zone, so that they read
    /// the same for every party. The year appears only if the time is more than half a year away.
    func clock(_ time: Timestamp, _ zone: CivilZone) -> String {
        let now = records.now
        return zone.written(for: PageCountry.current.plan).words(
            time,
            showsYear: time < now.adding(days: -183) || time > now.adding(days: 183)
        )
    }

    /// Formats the RFC 3339 times in a text that was written for programs.
    func replacingTimestamps(in text: String, _ zone: CivilZone) -> String {
        text.replacing(/\d{4}-\d\d-\d\dT[\d:.]+Z/) { match in
            Timestamp(match.output).map { clock($0, zone) } ?? String(match.output)
        }
    }

    /// Like `clock`, but shows the end of a business day as 11:59 PM.
    func deadline(_ time: Timestamp, _ zone: CivilZone) -> String { clock(zone.lastMinute(before: time), zone) }
}
