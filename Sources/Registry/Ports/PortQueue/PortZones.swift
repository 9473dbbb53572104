import Numbering

/// The time zones in which entries' times are shown, which are those of their first numbers.
package struct PortZones {
    private let records: Records
    /// Time zones by area code, because they are expensive to build.
    private var known: [UInt64: CivilZone] = [:]

    package init(_ records: Records) {
        self.records = records
    }

    package mutating func zone(of entry: PortEntry) -> CivilZone {
        guard let first = entry.numbers.first else { return .utc }
        let area = first.value / 10_000_000
        let zone = known[area] ?? TimeZones.zone(of: first, in: records)
        known[area] = zone
        return zone
    }
}
