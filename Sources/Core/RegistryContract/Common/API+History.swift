import Formats
import Numbering

extension API {
    /// The endpoint that lists the versions of a record.
    public typealias HistoryEndpoint = Endpoint<String, HistoryQuery, History>

    public struct HistoryQuery: RequestQuery {
        public static let shape = Shape(Self())
        public let verify = Member(
            "verify", .boolean, default: false, "Recompute the hash chain and report whether it is intact."
        )
        public let cursor = Member(
            "cursor", optional: .historyCursor,
            "The `next` value of the previous page. This page starts after that version."
        )
        public let limit = Member.limit(default: 1_000)
    }

    /// One page of a record's versions, oldest first. One of the first seven members identifies the record.
    public struct History: PageBody {
        public static let shape = Shape(Self())
        public let number = Member("number", optional: .text)
        public let areaCode = Member("areaCode", optional: .text)
        public let block = Member("block", optional: .text)
        public let ocn = Member("ocn", optional: .text)
        public let mail = Member("mail", optional: .text)
        public let certificate = Member("certificate", optional: .text)
        public let id = Member("id", optional: .text)
        public let items = Member("versions", .list(.object(HistoryVersion.self)))
        public let next = Member.next
        public let asOf = Member.asOf
        public let verified = Member("verified", optional: .boolean, "Whether the hash chain is intact.")
        public let flaw = Member("flaw", optional: .text, "Why the hash chain is not intact.")
    }

    /// One version of a record: who changed what, and when.
    public struct HistoryVersion: ResponseBody {
        public static let shape = Shape(Self())
        public let version = Member("version", .version)
        public let time = Member("time", .time)
        public let actor = Member("actor", .text)
        public let actorName = Member("actorName", optional: .text, "The name of your own person or API key.")
        public let role = Member("role", .openChoice(Role.self))
        public let node = Member("node", .count)
        public let operation = Member("operation", .openChoice(Numbering.Operation.self))
        public let initiator = Member(
            "initiator", optional: .text, "Who acted on the port order or reversal that a node carried out here."
        )
        public let initiatorRole = Member("initiatorRole", optional: .openChoice(Role.self))
        public let portOutcome = Member(
            "portOutcome", optional: .openChoice(PortOutcome.self),
            "What became of the number's port, if the operation doesn't say."
        )
        public let requestID = Member("requestId", .text)
        public let source = Member(
            "source", optional: .text, "Where the change came from, such as a migrated inventory.")
        public let attempt = Member(
            "attempt", optional: .boolean, "The version only counted a login, a wrong code or PIN, or a reset request."
        )
        public let sealing = Member(
            "sealing", optional: .boolean,
            "The version only sealed private data. It repeats the author before it, as an `attempt`."
        )
        public let changes = Member("changes", .list(.object(HistoryChange.self)))
        public let erased = Member(
            "erased", optional: .list(.openChoice(ErasureRule.Subject.self)),
            "The personal data that was erased from this version. The version keeps its original hash."
        )
        public let erases = Member(
            "erases", optional: .list(.object(HistoryErasure.self)), "The erasures that this version ordered."
        )
        public let hash = Member("hash", .hash)
        public let previousHash = Member("previousHash", nullable: .hash)
    }

    public struct HistoryChange: ResponseBody {
        public static let shape = Shape(Self())
        public let field = Member("field", .text)
        public let old = Member("old", nullable: .text)
        public let new = Member("new", nullable: .text)
    }

    public struct HistoryErasure: ResponseBody {
        public static let shape = Shape(Self())
        public let data = Member("data", .openChoice(ErasureRule.Subject.self))
        public let throughVersion = Member("throughVersion", .version)
        public let ocn = Member("ocn", nullable: .ocn)
    }
}

extension ValueType where Value == UInt64 {
    fileprivate static let historyCursor = string(
        "must be the `next` value of a previous page", schema: ["pattern": "^[0-9]{1,18}$"],
        parse: { $0.utf8.count <= 18 && $0.utf8.allSatisfy { (0x30...0x39).contains($0) } ? UInt64($0) : nil }
    )
}

extension ValueType where Value == String {
    fileprivate static let hash = string("", schema: ["pattern": "^[0-9a-f]{32}$"], parse: { $0 })
}
