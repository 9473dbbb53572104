import CPublishedTables
import Numbering

/// A region's name and time zones, for its basic plan.
struct RegionFacts {
    let name: String
    /// The capital's time zone.
    let timeZone: String
    /// Whether the calling code covers more than one time zone.
    let hasOtherTimeZones: Bool
    /// The zones with their prefixes, or `nil` if libphonenumber has no prefix whose clocks differ from the capital's.
    let otherTimeZones: PlanValue?

    /// Looks up an ISO 3166 code, such as `ES`.
    init?(_ region: String) {
        let rows = String(cString: ctable_regions).split(separator: "\n").dropFirst().map { $0.split(separator: "\t") }
        guard let cells = rows.first(where: { $0[0] == region }) else { return nil }
        (name, timeZone, hasOtherTimeZones) = (String(cells[1]), String(cells[2]), Int(cells[3]) ?? 0 > 1)
        otherTimeZones = cells.count > 4 ? PlanValue(rows: cells[4].split(separator: ",")) : nil
    }
}
