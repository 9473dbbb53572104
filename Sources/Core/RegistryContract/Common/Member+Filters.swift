import Numbering

extension Member where Value == OCN? {
    package static let ocnFilter = Member("ocn", optional: .ocn, "Filter by carrier.")
}

extension Member where Value == AreaCode? {
    package static let areaCodeFilter = Member("areaCode", optional: .areaCode, "Filter by area code, such as 212.")
}

extension Member where Value == BlockPrefix? {
    package static let blockFilter = Member("block", optional: .blockInput, "Filter by block, such as 212-555-1.")
}

extension Member where Value == Timestamp? {
    package static let asOfFilter = Member(
        "asOf",
        optional: .time(orDay: .end),
        "Return the data as of a time, such as 2026-01-31T12:00:00Z, or the end of a day, such as 2026-01-31."
    )
}

extension Member where Value == API.ListFormat {
    package static let format = Member(
        "format",
        .choice(API.ListFormat.self),
        default: .json,
        "json returns one page. csv returns all rows."
    )
}

extension API {
    /// The formats of a list that can also be downloaded whole.
    @nonexhaustive(warn)
    public enum ListFormat: String, CaseIterable, Sendable {
        case json, csv
    }
}
