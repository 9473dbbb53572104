import Numbering

/// The time zones of area codes, based on the system's tz database.
///
/// An area code's record holds a tz database name, such as `America/Phoenix`. NANPA's lists use one letter per zone,
/// such as `EC`, or an offset, such as `(UTC-10)`.
package enum TimeZones {
    static let rule = "must be a tz database zone, such as America/New_York, or a NANPA zone, such as E, EC or UTC-10"

    /// The zone whose clock is furthest behind comes first, so that a deadline that spans several zones expires only
    /// after it has passed in all of them. `N` (Newfoundland) maps to Atlantic time because it appears only for area
    /// codes that are mostly in that zone.
    private static let letters: [(Character, name: String)] = [
        ("P", "America/Los_Angeles"), ("M", "America/Denver"), ("C", "America/Chicago"), ("E", "America/New_York"),
        ("A", "America/Halifax"), ("N", "America/Halifax"),
    ]

    /// The provinces and states whose clocks differ from the rest of their NANPA zone.
    private static let ownZones = [
        "alberta": "America/Edmonton", "az": "America/Phoenix", "british columbia": "America/Vancouver",
        "manitoba": "America/Winnipeg", "saskatchewan": "America/Regina",
    ]

    /// Returns a zone in the form that records store, or `nil` if it is unknown.
    static func checked(_ text: String) -> String? {
        if offset(text) != nil || letterZone(text) != nil { return text }
        let name = text.lowercased()
        return ZoneDatabase.system.names.first { $0.lowercased() == name }
    }

    /// Returns the rules of an area's time zone for the years around the given time. An unknown zone defaults to Eastern
    /// time.
    package static func civilZone(
        _ text: String?,
        place: String? = nil,
        around time: Timestamp,
        in database: ZoneDatabase = .system
    ) -> CivilZone {
        let text = text ?? ""
        if let hours = offset(text) {
            let digits = (abs(hours) < 10 ? "0" : "") + "\(abs(hours))00"
            return CivilZone(name: hours == 0 ? "GMT" : (hours < 0 ? "GMT-" : "GMT+") + digits, offset: hours * 3_600)
        }
        let name = letterZone(text).map { place.flatMap { ownZones[$0.lowercased()] } ?? $0 } ?? text
        for name in [name, "America/New_York"] {
            if let zone = database.zone(named: name) { return zone.civilZone(named: name, around: time) }
        }
        return .utc
    }

    /// Returns the tz database name for NANPA's letters, or `nil` for any other text.
    private static func letterZone(_ text: String) -> String? {
        guard text.allSatisfy({ letter in letters.contains { $0.0 == letter } }) else { return nil }
        return letters.first { text.contains($0.0) }?.name
    }

    /// Parses the hour offset from `UTC-10` or `(UTC+10)`.
    private static func offset(_ text: String) -> Int? {
        let plain = text.hasPrefix("(") && text.hasSuffix(")") ? text.dropFirst().dropLast() : text[...]
        guard plain.hasPrefix("UTC"), let hours = Int(plain.dropFirst(3)), (-12...14).contains(hours) else {
            return nil
        }
        return hours
    }
}
