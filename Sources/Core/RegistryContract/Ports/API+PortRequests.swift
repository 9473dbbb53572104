import Formats
import Numbering

extension API {
    public struct PortabilityQuery: RequestQuery {
        public static let shape = Shape(Self())
        public let ocn = Member.gainingCarrier
    }

    public enum PortSide: String, CaseIterable, Sendable {
        case gaining, losing
    }

    /// The customer service record (CSR) details and the LOA date, which the losing carrier validates.
    public struct ServiceRecordDraft: RequestBody {
        public static let shape = Shape(Self())
        public let name = Member("name", optional: .line(atMost: 100))
        public let accountNumber = Member("accountNumber", optional: .line(atMost: 40))
        public let postalCode = Member("postalCode", optional: .line(atMost: 12))
        public let authorizedOn = Member(
            "authorisedOn", optional: .string("", schema: ["format": "date"], parse: { $0 }))
        public let documentsURL = Member(
            "documentsURL", optional: .line(atMost: 500), "An HTTPS link to the LOA and a recent bill."
        )
    }

    public struct PortRequest: RequestBody {
        public static let shape = Shape(Self())
        public let pin = Member("pin", optional: .pin)
        public let ocn = Member.gainingCarrier
        public let simple = Member.simplePort
        public let details = ServiceRecordDraft()
        public let routing = Member.portRouting
    }

    public struct HandOver: RequestBody {
        public static let shape = Shape(Self())
        public let ocn = Member("ocn", .ocn, "The gaining carrier.")
        public let routing = Member.portRouting
    }

    /// The members that every answer to a port accepts.
    public struct PortSelection: RequestBody {
        public static let shape = Shape(Self())
        public let remarks = Member("remarks", optional: .line(atMost: PortDetails.remarksLength))
        public let numbers = Member(
            "numbers", optional: .list(.text, limit: PortRecord.maximumCount), "The numbers to act on. Defaults to all."
        )
    }

    public struct PortApproval: RequestBody {
        public static let shape = Shape(Self())
        public let dueAt = Member(
            "dueAt", optional: .time, "An earlier due date, unless the gaining carrier has chosen the current one.")
        public let selection = PortSelection()
    }

    public struct PortObjection: RequestBody {
        public static let shape = Shape(Self())
        public let cause = Member.cause { $0.permitsRejection || $0.permitsConflict }
        public let selection = PortSelection()
    }

    public struct PortResubmission: RequestBody {
        public static let shape = Shape(Self())
        public let details = ServiceRecordDraft()
        public let dueAt = Member(
            "dueAt", optional: .time, "Defaults to the earliest date, or to the former one if that is later.")
        public let routing = PortRoutings()
        public let selection = PortSelection()
    }
}

extension Member where Value == OCN? {
    static let gainingCarrier = Member("ocn", optional: .ocn, "The gaining carrier. Defaults to your own.")
}

extension Member where Value == Bool {
    fileprivate static let simplePort = Member(
        "simple", .boolean, default: true, "False marks a non-simple port, which takes more business days."
    )
}

extension Member where Value == PortCause {
    /// A cause, in upper or lower case. The registry decides whether the port's state permits the cause.
    static func cause(where isPermitted: (PortCause) -> Bool) -> Member {
        let names = PortCause.allCases.filter(isPermitted).map(\.rawValue)
        let type = ValueType.string(
            "must be one of " + names.joined(separator: ", "), schema: ["enum": .array(names.map { .string($0) })],
            parse: { Spelling.choice(named: $0.lowercased()) as PortCause? }, print: { $0.rawValue }
        )
        return Member("cause", type)
    }
}

extension ValueType where Value == String {
    static let pin = line(atMost: PINText.maximumBytes)

    /// Text whose length and characters the registry validates.
    static func line(atMost count: Int) -> ValueType {
        string("", schema: ["maxLength": .number("\(count)")], parse: { $0 })
    }
}
