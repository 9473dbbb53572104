import Numbering

extension API {
    /// A carrier, which is identified by its operating company number (OCN).
    public struct Carrier: ResponseBody {
        public static let shape = Shape(Self(), named: "OCN")
        public let ocn = Member("ocn", .ocn)
        public let company = Member("company", .text)
        public let state = Member("state", nullable: .text)
        public let companyType = Member("companyType", .openChoice(CompanyType.self))
        public let status = Member("status", .openChoice(CarrierStatus.self))
        public let deactivation = Deactivation()
        public let contacts = Member(
            "contacts", optional: .list(.object(CarrierContact.self)),
            "Only the carrier itself and system administrators see the contacts."
        )
        public let lrn = Member("routingNumber", nullable: .number, "The default LRN.")
        public let listedAs = Member(
            "listedAs", optional: .list(.text), "What other countries' lists call the carrier.")
        public let declinesSubscriberPorts = CarrierChange().declinesSubscriberPorts
        public let areaLRNs = Member("routingNumbers", .map(.number), "LRNs by area code.")
        public let version = Member("version", .version)
        public let updatedAt = Member("updatedAt", .time)
        public let warnings = Member.warnings
    }

    /// Whether a carrier can receive new numbers. It is `closing` during a two-phase deactivation.
    @nonexhaustive(warn)
    public enum CarrierStatus: String, CaseIterable, Sendable {
        case active, inactive, closing
    }

    /// The statuses that a request can give to a carrier.
    @nonexhaustive(warn)
    public enum NewCarrierStatus: String, CaseIterable, Sendable {
        case active, inactive
    }

    public struct CarrierContact: ResponseBody {
        public static let shape = Shape(Self(), named: "OCNContact")
        public let name = Member("name", .text)
        public let mail = Member("mail", .text)
        public let telephone = Member("telephone", nullable: .number)
    }

    public struct CarrierContactDraft: RequestBody {
        public static let shape = Shape(Self(), named: "OCNContactDraft")
        public let name = Member("name", .text)
        public let mail = Member("mail", optional: .text)
        public let telephone = Member("telephone", optional: .text)
    }

    public struct CarrierDraft: RequestBody {
        public static let shape = Shape(Self(), named: "OCNAddition")
        public let ocn = Member("ocn", .ocn)
        public let fields = CarrierChange()
    }

    public struct CarrierChange: RequestBody {
        public static let shape = Shape(Self(), named: "OCNChange")
        public let company = Member("company", optional: .text)
        public let state = Member("state", clearable: .text)
        public let companyType = Member("companyType", optional: .choice(CompanyType.self))
        public let status = Member("status", optional: .choice(NewCarrierStatus.self))
        public let contacts = Member(
            "contacts", optional: .list(.object(CarrierContactDraft.self), limit: PutOCN.maximumContactCount),
            refusesNull: true, "These contacts replace all current ones."
        )
        public let declinesSubscriberPorts = Member(
            "declinesSubscriberPorts", optional: .boolean,
            "Whether the carrier refuses numbers that it didn't ask for, from subscribers' ports and other carriers' handovers. It does until this is set to false."
        )
        public let listedAs = Member(
            "listedAs", optional: .list(.text, limit: PutOCN.maximumListingCount),
            "What other countries' lists call the carrier, such as FR:FRTE. These names replace all current ones.")
        public let lrn = Member("routingNumber", clearable: .lrn, "The default LRN.")
        public let areaLRNs = Member(
            "routingNumbers", optional: .map(ValueType.text.orNull),
            "LRNs by area code, such as 212. Null removes one. Omitted area codes are unchanged."
        )
    }
}
