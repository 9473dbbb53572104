import Formats
import Numbering

/// A list of area codes, either NANPA's NPA report or a table with the registry's own columns.
public struct AreaCodeList: NumberingList {
    /// An area code that is in service. Fields that the list omits are `nil`.
    public struct Entry: Hashable, Sendable {
        public var areaCode: AreaCode
        public var status: AreaCodeStatus?
        public var kind: AreaCodeKind?
        public var place: String?
        public var country: String?
        package var position: GeographicPosition?
        public var timeZone: String?
        public var overlay: String?
    }

    public static let columnNames = codeNames.union(serviceNames).union(statusNames).union(kindNames).union(placeNames)
        .union(nameNames).union(countryNames).union(latitudeNames).union(longitudeNames).union(zoneNames)
        .union(overlayNames).union(flagNames)

    private static let codeNames: Set<String> = ["npa", "npaid", "areacode"]
    /// The in-service flag in NANPA's report. The `STATUS` column of NANPA's report is not used, because it refers to
    /// relief planning.
    private static let serviceNames: Set<String> = ["inservice"]
    private static let statusNames: Set<String> = ["status"]
    private static let kindNames: Set<String> = ["kind", "use"]
    private static let placeNames: Set<String> = ["place", "location", "state"]
    /// The accepted names for the column that identifies a nongeographic area code's service, such as toll-free.
    private static let nameNames: Set<String> = ["service"]
    private static let countryNames: Set<String> = ["country"]
    private static let latitudeNames: Set<String> = ["latitude", "lat"]
    private static let longitudeNames: Set<String> = ["longitude", "lon", "lng", "long"]
    private static let zoneNames: Set<String> = ["timezone", "tz"]
    private static let overlayNames: Set<String> = ["overlaycomplex"]
    /// The names of the column that lists overlay area codes. In NANPA's report, this column is only a flag, and the
    /// area codes are in the overlay complex column.
    private static let flagNames: Set<String> = ["overlay"]

    private static let statuses: [String: AreaCodeStatus] = [
        "open": .open, "active": .open, "in service": .open, "closed": .closed, "closing": .closed, "inactive": .closed,
    ]
    private static let targets = [
        "npa", "in_service", "status", "kind", "place", "country", "latitude", "longitude", "time_zone", "overlay",
    ]

    public let places: ColumnPlaces
    public var survey: ColumnSurvey?
    private let code: Int
    private let service: Int?
    private let status: Int?
    private let kind: Int?
    private let place: Int?
    private let name: Int?
    private let country: Int?
    private let latitude: Int?
    private let longitude: Int?
    private let timeZone: Int?
    private let overlay: Int?

    package init(_ header: CSVHeader, mapping: ColumnMapping) throws(FieldError) {
        var places = try ColumnPlaces(header, mapping: mapping, targets: Self.targets)
        code = try places.require(Self.codeNames, as: "npa")
        service = try places.take(Self.serviceNames)
        status = service == nil ? try places.take(Self.statusNames) : nil
        kind = try places.take(Self.kindNames)
        place = try places.take(Self.placeNames)
        name = try places.take(Self.nameNames)
        country = try places.take(Self.countryNames)
        latitude = try places.take(Self.latitudeNames)
        longitude = try places.take(Self.longitudeNames)
        timeZone = try places.take(Self.zoneNames)
        let codes = try places.take(Self.overlayNames)
        overlay = codes == nil ? try places.take(Self.flagNames) : codes
        self.places = places
        if service == nil, status == nil { survey = ColumnSurvey(ofBlocks: places, hasStatus: false, mapping) }
    }

    package func entry(_ record: CSVRecord) throws(FieldError) -> Entry? {
        if let service {
            switch places.word(service, record).lowercased() {
            case "y", "yes", "true", "1": break
            case "n", "no", "false", "0", "": return nil
            default: throw places.problem(service, record, "must be Y or N")
            }
        }
        guard let areaCode = AreaCode(places.word(code, record)) else {
            throw places.problem(code, record, "must be an area code, such as 212 or 44-20")
        }
        let kind = try self.kind(record)
        let name = text(self.name, record)
        return Entry(
            areaCode: areaCode,
            status: try status(record),
            kind: kind,
            place: kind == .nongeographic ? name ?? text(place, record) : text(place, record) ?? name,
            country: text(country, record).map { CountryName.code(of: $0) ?? $0 },
            position: try position(record),
            timeZone: text(timeZone, record),
            overlay: text(overlay, record)
        )
    }

    private func text(_ place: Int?, _ record: CSVRecord) -> String? {
        let text = places.word(place, record)
        return text.isEmpty ? nil : text
    }

    private func status(_ record: CSVRecord) throws(FieldError) -> AreaCodeStatus? {
        guard status != nil else { return service == nil ? nil : .open }
        return try places.value(status, record, "must be open or closed") { Self.statuses[$0.lowercased()] }
    }

    private func kind(_ record: CSVRecord) throws(FieldError) -> AreaCodeKind? {
        guard let kind else { return nil }
        switch places.word(kind, record).listKey {
        case "": return nil
        case "g", "geographic": return .geographic
        case "n", "nongeographic": return .nongeographic
        default: throw places.problem(kind, record, "must be geographic or nongeographic")
        }
    }

    private func position(_ record: CSVRecord) throws(FieldError) -> GeographicPosition? {
        guard let latitude, let longitude else { return nil }
        let north = try degrees(latitude, record, limit: 90)
        let east = try degrees(longitude, record, limit: 180)
        guard let north, let east else {
            guard north == nil, east == nil else {
                throw places.problem(latitude, record, "must be given together with the longitude")
            }
            return nil
        }
        return GeographicPosition(latitudeMicrodegrees: north, longitudeMicrodegrees: east)
    }

    /// Parses a coordinate in decimal degrees and returns it in microdegrees, or `nil` if the cell is empty.
    private func degrees(_ place: Int, _ record: CSVRecord, limit: Double) throws(FieldError) -> Int32? {
        try places.value(place, record, "must be in decimal degrees") { text in
            Double(text).flatMap { abs($0) <= limit ? Int32(($0 * 1e6).rounded()) : nil }
        }
    }
}
