// The names that earlier releases of the client library exported. Enumeration cases, such as `takeOverNumber`, are not
// renamed at all, because an alias can't keep a program's `switch` exhaustive.

@available(*, deprecated, renamed: "AdvanceDeactivation") public typealias AdvanceClosing = AdvanceDeactivation
@available(*, deprecated, renamed: "AuthorizationError") public typealias AuthorisationError = AuthorizationError
@available(*, deprecated, renamed: "AuthorizationTable") public typealias AuthorisationTable = AuthorizationTable
@available(*, deprecated, renamed: "DeactivatableRecord") public typealias ClosableRecord = DeactivatableRecord
@available(*, deprecated, renamed: "Deactivation") public typealias Closing = Deactivation
@available(*, deprecated, renamed: "DeactivationStep") public typealias ClosingStep = DeactivationStep
@available(*, deprecated, renamed: "RateCenter") public typealias RateCentre = RateCenter
@available(*, deprecated, renamed: "MigrateNumber") public typealias TakeOverNumber = MigrateNumber

extension AuthorizationTable {
    @available(*, deprecated, renamed: "authorize(_:caller:resource:)")
    public static func authorise(_ operation: Operation, caller: Caller, resource: Resource) throws(AuthorizationError)
    {
        try authorize(operation, caller: caller, resource: resource)
    }
}

extension CrockfordBase32 {
    @available(*, deprecated, renamed: "normalized(_:)")
    public static func normalised(_ text: some StringProtocol) -> String? { normalized(text) }
}

extension DeactivatableRecord {
    @available(*, deprecated, renamed: "deactivation")
    public var closing: Deactivation? {
        get { deactivation }
        set { deactivation = newValue }
    }
}

extension AreaCodeRecord {
    @available(*, deprecated, message: "Write 'deactivation:' for 'closing:'.")
    public init(
        areaCode: AreaCode,
        status: AreaCodeStatus,
        kind: AreaCodeKind,
        place: String? = nil,
        country: String? = nil,
        position: GeographicPosition? = nil,
        timeZone: String? = nil,
        overlay: String? = nil,
        agingPolicy: AgingPolicy = .standard,
        closing: Deactivation?,
        provenance: Provenance,
        requests: RequestRing = RequestRing()
    ) {
        self.init(areaCode: areaCode, status: status, kind: kind, provenance: provenance, requests: requests)
        (self.place, self.country, self.position, self.timeZone) = (place, country, position, timeZone)
        (self.overlay, self.agingPolicy, deactivation) = (overlay, agingPolicy, closing)
    }
}

extension BlockRecord {
    @available(*, deprecated, renamed: "rateCenter")
    public var rateCentre: RateCenter? {
        get { rateCenter }
        set { rateCenter = newValue }
    }

    @available(*, deprecated, message: "Write 'rateCenter:' for 'rateCentre:', and 'deactivation:' for 'closing:'.")
    @_disfavoredOverload
    public init(
        prefix: BlockPrefix,
        holder: OCN?,
        companyType: CompanyType? = nil,
        routingNumber: TelephoneNumber? = nil,
        rateCentre: RateCenter? = nil,
        closing: Deactivation? = nil,
        provenance: Provenance,
        requests: RequestRing = RequestRing()
    ) {
        self.init(
            prefix: prefix,
            holder: holder,
            companyType: companyType,
            routingNumber: routingNumber,
            rateCenter: rateCentre,
            deactivation: closing,
            provenance: provenance,
            requests: requests
        )
    }
}

extension OCNRecord {
    @available(*, deprecated, message: "Write 'deactivation:' for 'closing:'.")
    public init(
        ocn: OCN,
        company: String,
        state: String? = nil,
        companyType: CompanyType = .unknown,
        isActive: Bool = true,
        contacts: [Contact] = [],
        routing: CarrierRouting = .none,
        closing: Deactivation?,
        portAttempts: PortAttempts? = nil,
        poolUse: PoolUse? = nil,
        provenance: Provenance,
        requests: RequestRing = RequestRing()
    ) {
        self.init(ocn: ocn, company: company, state: state, provenance: provenance, requests: requests)
        (self.companyType, self.isActive, self.contacts, self.routing) = (companyType, isActive, contacts, routing)
        (deactivation, self.portAttempts, self.poolUse) = (closing, portAttempts, poolUse)
    }
}

extension PutBlock {
    @available(*, deprecated, renamed: "rateCenter")
    public var rateCentre: RateCenter? {
        get { rateCenter }
        set { rateCenter = newValue }
    }
}

extension MergerStep {
    @available(*, deprecated, renamed: "move(_:seen:to:prefix:companyType:rateCenter:)")
    public func move(
        _ current: BlockRecord?,
        seen: BlockRecord?,
        to route: BlockRoute,
        prefix: BlockPrefix,
        companyType: CompanyType?,
        rateCentre: RateCenter?
    ) -> Decision<BlockRecord> {
        move(current, seen: seen, to: route, prefix: prefix, companyType: companyType, rateCenter: rateCentre)
    }
}

extension PortAttempts {
    @available(*, deprecated, renamed: "inFlight")
    public var underWay: UInt32 {
        get { inFlight }
        set { inFlight = newValue }
    }

    @available(*, deprecated, renamed: "init(failures:inFlight:since:lockedUntil:)")
    public init(failures: UInt32 = 0, underWay: UInt32, since: Timestamp, lockedUntil: Timestamp? = nil) {
        self.init(failures: failures, inFlight: underWay, since: since, lockedUntil: lockedUntil)
    }
}

extension PortDetails {
    @available(*, deprecated, renamed: "authorizedOn")
    public var authorisedOn: String? { authorizedOn }

    @available(*, deprecated, renamed: "init(name:accountNumber:postalCode:authorizedOn:documentsURL:)")
    public init(
        name: String? = nil,
        accountNumber: String? = nil,
        postalCode: String? = nil,
        authorisedOn: String?,
        documentsURL: String? = nil
    ) throws(FieldError) {
        try self.init(
            name: name,
            accountNumber: accountNumber,
            postalCode: postalCode,
            authorizedOn: authorisedOn,
            documentsURL: documentsURL
        )
    }
}

extension PortOrderRecord {
    @available(*, deprecated, renamed: "cutoff")
    public static var closing: Int64 { cutoff }
}

extension NodeFile {
    @available(*, deprecated, message: "Use 'lines(withPolicy: false)'.")
    public var settingLines: [String] { lines(withPolicy: false) }
}

extension ProvidedIdentity {
    @available(*, deprecated, message: "Use 'verification'.")
    public var isVerified: Bool {
        get { verification == .verified }
        set { verification = newValue ? .verified : .unverified }
    }

    @available(*, deprecated, message: "Pass 'verification:'.")
    public init(name: ProviderName, mail: MailAddress) {
        self.init(name: name, mail: mail, verification: .verified)
    }
}

extension ReachabilityEntry {
    @available(*, deprecated, message: "Use 'SwitchURI.escape', which also escapes what switches interpret.")
    public static func encoded(_ uri: String) -> String { ReachabilityParser.encoded(uri) }
}

extension RoutePage {
    @available(*, deprecated, renamed: "requiresCountryCode")
    public var isHomeAbroad: Bool {
        get { requiresCountryCode }
        set { requiresCountryCode = newValue }
    }
}

// These assume +1. They are still what a program for North America wants, so they are not deprecated.

extension NumberChanges {
    /// Validates values keyed by API field name. `isAbroad` says that the number is outside +1.
    public init(_ values: [String: String], isAbroad: Bool = false) throws(FieldError) {
        try self.init(values, plan: isAbroad ? nil : .northAmerica)
    }
}

extension FieldEdit {
    /// Validates a text as the field's value. `isAbroad` says that the number is outside +1.
    public init(_ field: NumberField, text: String, isAbroad: Bool = false) throws(FieldError) {
        try self.init(field, text: text, plan: isAbroad ? nil : .northAmerica)
    }
}

extension BusinessCalendar {
    /// Creates a calendar under +1.
    public init(zone: CivilZone, holidays: [String] = []) {
        self.init(zone: zone, holidays: holidays, plan: .northAmerica)
    }
}

extension NumberingPolicy {
    /// Reads a number outside +1 by its plan. Returns `nil` for any other number.
    @available(*, deprecated, message: "Nodes read numbers for you, in any notation.")
    public func number(_ text: String, country: NumberingPlan? = nil) throws(PhoneNumberError) -> TelephoneNumber? {
        let home = country ?? homePlan
        let reader = NumberReader(plans: plans, home: home)
        guard home.has(.builtIn) || text.contains("+") || text.hasPrefix("00") else { return try reader.number(text) }
        return (try? reader.number(text)).flatMap { $0.nanp == nil && plan(of: $0)?.kind(of: $0) != nil ? $0 : nil }
    }
}
