/// The one format of times in the console and in notices. `console.js` has its counterpart for the browser's zone.
extension CivilZone {
    /// Returns this zone, writing its times as a plan's country does.
    package func written(for plan: NumberingPlan) -> CivilZone {
        var zone = self
        zone.isDayFirst = !plan.has(.americanTerms)
        return zone
    }

    /// The local date and time, such as `Sat, Jan 9, 10:00 PM ET`.
    package func words(_ time: Timestamp, showsYear: Bool = false) -> String {
        let (days, hour) = local(time)
        let minutes = reading(time).description.dropFirst(13).prefix(3)
        // January 1, 1970 was a Thursday.
        let weekday = ["Thu", "Fri", "Sat", "Sun", "Mon", "Tue", "Wed"][max(0, days) % 7]
        let clock =
            isDayFirst
            ? "\(hour < 10 ? "0" : "")\(hour)\(minutes)"
            : "\((hour + 11) % 12 + 1)\(minutes) \(hour < 12 ? "AM" : "PM")"
        let offset = distinguishingOffset(at: time).map { " (UTC\($0))" } ?? ""
        let zone = (Self.abbreviations[name] ?? longName) + offset
        return "\(weekday)\(isDayFirst ? "" : ",") \(day(time, showsYear: showsYear)), \(clock) \(zone)"
    }

    package func words(deadline: Timestamp) -> String { words(lastMinute(before: deadline)) }

    /// The local date, such as `Jan 9` or `Jan 9, 2027`.
    package func day(_ time: Timestamp, showsYear: Bool = false) -> String {
        let text = reading(time).description
        let parts = text.prefix(10).split(separator: "-").compactMap { Int($0) }
        guard parts.count == 3 else { return text }
        let months = ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"]
        if isDayFirst { return "\(parts[2]) \(months[parts[1] - 1])" + (showsYear ? " \(parts[0])" : "") }
        return "\(months[parts[1] - 1]) \(parts[2])" + (showsYear ? ", \(parts[0])" : "")
    }

    /// The time to show for a deadline. A business day ends at midnight, which is shown as 11:59 PM, because 12:00 AM
    /// would suggest one more day. A port order's due date is no such deadline: it is shown as it was chosen.
    package func lastMinute(before deadline: Timestamp) -> Timestamp {
        reading(deadline).millisecondsSinceEpoch % 86_400_000 == 0 ? deadline.adding(milliseconds: -60_000) : deadline
    }

    /// The zone's name, such as `New York time`. A zone without a city keeps its identifier.
    package var longName: String {
        name.split(separator: "/").dropFirst().last.map { String($0.map { $0 == "_" ? " " : $0 }) + " time" } ?? name
    }

    private static let abbreviations = [
        "America/Halifax": "AT", "America/New_York": "ET", "America/Chicago": "CT", "America/Denver": "MT",
        "America/Los_Angeles": "PT",
    ]
}
