import CPublishedTables

/// What libphonenumber knows about a region's numbers as a whole. The program has its own copy, because a system's
/// library can be years old.
struct RegionFacts {
    /// The ISO 3166 code, such as `ES`.
    let region: String
    let code: Int
    let name: String
    let trunkPrefix: String?
    /// The counts of digits that can follow the calling code, in ascending order.
    let lengths: [String]
    /// The capital's time zone.
    let timeZone: String
    /// Whether the calling code covers more than one time zone.
    let hasOtherTimeZones: Bool

    private static let lines = String(cString: ctable_regions).split(separator: "\n")

    /// The library and its version.
    static let source = String(lines[0])

    static let all = lines.dropFirst(2).map { line in
        let cells = line.split(separator: "\t", omittingEmptySubsequences: false).map(String.init)
        return RegionFacts(
            region: cells[0],
            code: Int(cells[1]) ?? 0,
            name: cells[2],
            trunkPrefix: cells[3].isEmpty ? nil : cells[3],
            lengths: cells[4].split(separator: " ").map(String.init),
            timeZone: cells[5],
            hasOtherTimeZones: Int(cells[6]) ?? 0 > 1
        )
    }

    static func of(_ region: String) -> RegionFacts? { all.first { $0.region == region } }
}
