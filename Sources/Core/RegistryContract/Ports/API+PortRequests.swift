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

    /// The filters that the lists of ports and port orders share.
    public struct PortFilter: RequestQuery {
        public static let shape = Shape(Self())
        public let side = Member(
            "side", .choice(PortSide.self), default: .gaining, "gaining lists port-ins, and losing lists port-outs."
        )
        public let ocn = Member("ocn", optional: .ocn, "Filter by carrier. Defaults to your own.")
        public let ended = Member(
            "ended", .boolean, default: false, "List those that ended, newest first, instead of open ones by deadline."
        )
    }

    public struct PortQuery: RequestQuery {
        public static let shape = Shape(Self())
        public let filter = PortFilter()
        public let state = Member("state", optional: .choice(PortState.self), "Filter by port state.")
        public let cursor = Member.cursor
        public let limit = Member.limit()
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

    /// A request for several independent ports.
    public struct PortBatch: RequestBody {
        public static let shape = Shape(Self(), named: "PortOrder")
        /// The maximum count of numbers per request.
        public static let maximumCount = 100
        public let ocn = Member.gainingCarrier
        public let simple = Member.simplePort
        public let ports = Member("ports", .list(.object(PortBatchItem.self), minimum: 1, limit: maximumCount))
    }

    /// An invalid number or PIN fails only its own port, but one that is too long fails the whole request.
    public struct PortBatchItem: RequestBody {
        public static let shape = Shape(Self())
        public let number = Member("number", .numberInput)
        public let pin = Member("pin", optional: .text(0...PINText.maximumBytes))
        public let routing = Member.portRouting
    }

    public struct HandOver: RequestBody {
        public static let shape = Shape(Self())
        public let ocn = Member("ocn", .ocn, "The gaining carrier.")
        public let routing = Member.portRouting
    }

    public struct PortApproval: RequestBody {
        public static let shape = Shape(Self())
        public let dueAt = Member(
            "dueAt", optional: .time, "The new due date. It cannot be later than the current one.")
    }

    public struct PortRejection: RequestBody {
        public static let shape = Shape(Self())
        public let cause = Member.cause(where: \.permitsRejection)
        public let remarks = Member("remarks", optional: .line(atMost: PortDetails.remarksLength))
    }

    public struct PortDispute: RequestBody {
        public static let shape = Shape(Self())
        public let cause = Member.cause(where: \.permitsConflict)
        public let remarks = Member("remarks", optional: .line(atMost: PortDetails.remarksLength))
    }

    public struct PortResubmission: RequestBody {
        public static let shape = Shape(Self())
        public let details = ServiceRecordDraft()
        public let routing = Member.portRouting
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
