import Formats
import Numbering

/// A list of carriers by OCN. A list of CO codes is also accepted, because it names the holder of each code.
public struct CarrierList: NumberingList {
    /// One carrier. Fields that the list omits are `nil`.
    public struct Entry: Hashable, Sendable {
        public var ocn: OCN
        public var company: String
        public var state: String?
        public var companyType: CompanyType?
        public var isActive: Bool?
        /// The carrier's LRN.
        public var routingNumber: TelephoneNumber?
    }

    public static let columnNames = ocnNames.union(companyNames).union(stateNames).union(typeNames).union(statusNames)
        .union(routingNames)

    private static let ocnNames: Set<String> = ["ocn", "companycode", "operatingcompanynumber"]
    private static let companyNames: Set<String> = [
        "company", "companyname", "ocnname", "name", "carrier", "carriername", "assignedto", "operatingcompanyname",
    ]
    private static let stateNames: Set<String> = ["state", "ocnstate"]
    private static let typeNames: Set<String> = ["companytype", "ocntype", "category", "ocncategory"]
    private static let statusNames: Set<String> = ["status"]
    private static let routingNames: Set<String> = ["routingnumber", "lrn", "locationroutingnumber"]

    private static let statuses: [String: Bool] = ["active": true, "inactive": false, "closing": false]
    private static let targets = ["ocn", "company", "state", "company_type", "status", "routing_number"]

    public let places: ColumnPlaces
    private let ocn: Int
    private let company: Int
    private let state: Int?
    private let type: Int?
    private let status: Int?
    private let routingNumber: Int?

    package init(_ header: CSVHeader, mapping: ColumnMapping) throws(FieldError) {
        var places = try ColumnPlaces(header, mapping: mapping, targets: Self.targets)
        ocn = try places.require(Self.ocnNames, as: "ocn")
        company = try places.require(Self.companyNames, as: "company")
        // In a list of CO codes, the state, status and LRN describe the code rather than its holder.
        let isOfCodes = places.unused.contains { ["npa", "nxx", "npanxx"].contains($0.listKey) }
        state = isOfCodes ? nil : try places.take(Self.stateNames)
        type = try places.take(Self.typeNames)
        status = isOfCodes ? nil : try places.take(Self.statusNames)
        routingNumber = isOfCodes ? nil : try places.take(Self.routingNames)
        self.places = places
    }

    /// Parses a row. Returns `nil` if the OCN is empty or is a placeholder such as `NONE`.
    package func entry(_ record: CSVRecord) throws(FieldError) -> Entry? {
        let text = places.word(ocn, record)
        guard !text.isEmpty else { return nil }
        guard let ocn = OCN(written: text) else {
            throw places.problem(ocn, record, OCN.rule(for: text))
        }
        guard ocn.isAllocatable else { return nil }
        let company = places.text(self.company, record)
        guard !company.isEmpty else { throw places.problem(self.company, record, "must contain the company name") }
        let state = places.word(self.state, record).uppercased()
        return Entry(
            ocn: ocn,
            company: company,
            state: state.isEmpty ? nil : state,
            companyType: try places.value(type, record, CompanyType.listedRule, CompanyType.init(listed:)),
            isActive: try places.value(status, record, "must be active or inactive") { Self.statuses[$0.lowercased()] },
            routingNumber: try places.routingNumber(routingNumber, record, in: NumberingPlan.builtIn[0])
        )
    }
}
