import Numbering

/// The tables of `docs/concepts/PRIVACY.md`, as Markdown.
enum PrivacyTables {
    struct Record {
        let title: String
        let type: String
        let classes: [(access: FieldAccess, names: [String])]

        init<Classified: ClassifiedRecord>(_ title: String, _ record: Classified.Type) {
            self.title = title
            type = "\(record)"
            let shown = ([record.open] + record.narrower.map(\.properties)).map { (access: $0.access, names: $0.names) }
            classes = shown + (record.secrets.isEmpty ? [] : [(access: .secret, names: record.secrets)])
        }
    }

    static let records = [
        Record("Port order", PortRecord.self), Record("Customer", CustomerRecord.self),
        Record("Account", AccountRecord.self), Record("Session", SessionRecord.self),
        Record("API key", APIKeyRecord.self), Record("Webhook", HookRecord.self),
        Record("Identity provider", IdentityProviderRecord.self), Record("Block request", BlockRequestRecord.self),
        Record("Carrier", OCNRecord.self), Record("Carrier certificate", CarrierCertificate.self),
        Record("Block", BlockRecord.self), Record("Area code", AreaCodeRecord.self),
        Record("Policy", PolicyRecord.self), Record("Port reversal", PortReversalRecord.self),
        Record("Merger", MergerRecord.self), Record("Numbering plan", CountryRecord.self),
    ]

    static var all: [(name: String, table: String)] {
        [("classes", classes), ("numbers", numbers), ("records", others)]
    }

    private static var classes: String {
        func caller(_ role: Role) -> Caller { Caller(role: role, actor: "a") }
        let readers: [(title: String, caller: Caller?, stake: Stake)] = [
            ("Public", nil, Stake()), ("Owner", caller(.subscriber), Stake(isOwner: true)),
            ("Its carrier", caller(.carrier), Stake(isCarrier: true)),
            ("Carrier in the port", caller(.carrier), Stake(isPortCarrier: true)),
            ("Other carrier", caller(.carrier), Stake()), ("Auditor", caller(.auditor), Stake()),
            ("System administrator", caller(.systemAdministrator), Stake()),
        ]
        return GeneratedDocs.table(
            ["Class"] + readers.map(\.title),
            FieldAccess.allCases.map { access in
                [title(access)] + readers.map { access.admits($0.caller, with: $0.stake) ? "yes" : "no" }
            }
        )
    }

    private static var numbers: String {
        // The command sets these itself, after the transition.
        let set: [NumberTransition: [String]] = [
            .port: ["ocn", "ported_from", "port"], .release: ["state", "state_until"],
        ]
        let bookkeeping = [
            "allocatedBy", "passwordAttempts", "sessionGeneration", "gainingRoutingNumber", "arrivalLRN", "tenure",
            "requests",
        ]
        let rows = NumberProperty.allCases.filter { !bookkeeping.contains($0.rawValue) }.map { property in
            let fields = NumberField.allCases.filter { $0.property == property }.map(\.name).filter {
                !["updated_at", "version"].contains($0)
            }
            let name = fields.first ?? property.rawValue
            let access =
                (property == .custom
                    ? "Each custom field has its own" : title(property.access))
                + (property.identifiesSubscriber ? ", later personal" : "")
                + (property == .locks ? ", except `legal_hold`" : "")
            return [code(fields.isEmpty ? [property.rawValue] : fields), access]
                + NumberTransition.allCases.map { set[$0]?.contains(name) == true ? "set" : "\(property.fate(on: $0))" }
        }
        let details = ["`port` details", title(NumberPort.detailsAccess)] + Array(repeating: "as `port`", count: 4)
        return GeneratedDocs.table(
            ["Field", "Class", "On a port", "On a release", "On a customer change", "On a subscriber change"],
            rows + [details]
        )
    }

    /// Each record under its widest class. The page's prose names the parts that fewer readers see.
    private static var others: String {
        let rows: [[String]] = FieldAccess.allCases.compactMap { access -> [String]? in
            let titles: [String] = records.filter { $0.classes[0].access == access }.map(\.title)
            return titles.isEmpty ? nil : [title(access), titles.joined(separator: ", ")]
        }
        return GeneratedDocs.table(["Class", "Records"], rows)
    }

    private static func title(_ access: FieldAccess) -> String {
        switch access {
        case .public: "Public"
        case .semiRestricted: "Shared among carriers"
        case .restricted: "Carrier-private, audited"
        case .managed: "Carrier-private, administered"
        case .own: "Carrier-private"
        case .portParties: "Parties to a port"
        case .portCarriers: "Parties to a port, carriers only"
        case .personal: "Personal, audited"
        case .personalAccount: "Personal"
        case .secret: "Secret"
        }
    }

    private static func code(_ names: [String]) -> String { names.map { "`\($0)`" }.joined(separator: ", ") }
}
