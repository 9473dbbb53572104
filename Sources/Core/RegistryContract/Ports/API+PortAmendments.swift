import Numbering

extension API {
    /// What one of a port's carriers has written to the other.
    public struct PortRemark: ResponseBody {
        public static let shape = Shape(Self())
        public let by = Member("by", .openChoice(PortParty.self))
        public let at = Member("at", .time)
        public let text = Member("text", .text)
    }

    public struct PortRemarkDraft: RequestBody {
        public static let shape = Shape(Self())
        public let text = Member("text", .line(atMost: PortDetails.remarksLength))
    }

    /// The details that are omitted keep their values.
    public struct PortCorrection: RequestBody {
        public static let shape = Shape(Self())
        public let details = ServiceRecordDraft()
    }

    public struct PortDueDate: RequestBody {
        public static let shape = Shape(Self())
        public let dueAt = Member("dueAt", .time)
        public let selection = PortSelection()
    }
}

extension Member where Value == [Model<API.PortRemark>]? {
    static let conversation = Member(
        "conversation", optional: .list(.object(API.PortRemark.self)),
        "The remarks, oldest first, if there are any. Only the two carriers and administrators see them.")
}

extension Member where Value == [Model<API.CarrierContact>]? {
    static let otherDesk = Member(
        "otherDesk", optional: .list(.object(API.CarrierContact.self)),
        "The other carrier's contacts, if it lists any. Each of the two carriers gets them when it reads the port.")
}

extension ScopeRule {
    /// For a step that either of a port's carriers can take.
    static let eitherCarrier: ScopeRule = .depends(.requestPort, "on behalf of the gaining carrier")
        .and(.approvePort, "as the losing carrier")
}
