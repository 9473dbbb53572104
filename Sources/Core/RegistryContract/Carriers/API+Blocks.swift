import Formats
import Numbering

extension API {
    /// A CO code, a thousands-block or a range outside +1, and the carrier that holds it.
    public struct Block: ResponseBody {
        public static let shape = Shape(Self())
        public let block = Member("block", .block)
        public let ocn = Member("ocn", nullable: .ocn, "The holder, or null for the open pool.")
        public let companyType = Member("companyType", nullableChoice: CompanyType.self)
        public let lrn = Member("routingNumber", nullable: .number)
        public let keptLRNs = Member(
            "keptRoutingNumbers", optional: .map(.number),
            "By OCN, the LRN that a former holder's numbers in the block still use.")
        public let rateCenter = Member("rateCentre", nullable: .text)
        public let status = Member("status", .openChoice(BlockStatus.self))
        public let deactivation = Deactivation()
        public let version = Member("version", .version)
        public let updatedAt = Member("updatedAt", .time)
        public let company = Member("company", optional: .text, "In a list, the holder's name.")
        public let availability = Member(
            "availability", optional: .text, "Outside +1: open, closed (no new numbers) or withheld (by the regulator)."
        )
        public let warnings = Member.warnings
        public let contaminated = Member(
            "contaminated", optional: .list(.number),
            "After a change of holder, the numbers that stay with other carriers."
        )
        public let isContaminatedTruncated = Member("isContaminatedTruncated", optional: .boolean)
    }

    /// A block is `changing` while the nodes confirm that its former holder no longer allocates from it.
    @nonexhaustive(warn)
    public enum BlockStatus: String, CaseIterable, Sendable {
        case settled, changing
    }

    public struct BlockQuery: RequestQuery {
        public static let shape = Shape(Self())
        public let ocn = Member.ocnFilter
        public let country = Member.countryFilter
        public let areaCode = Member.areaCodeFilter
        public let cursor = Member.cursor(parse: { BlockPrefix($0) })
        public let limit = Member.limit()
    }

    public struct BlockGrant: RequestBody {
        public static let shape = Shape(Self())
        public let block = Member("block", .blockInput)
        public let ocn = Member("ocn", .ocn)
    }

    public struct BlockTransfer: RequestBody {
        public static let shape = Shape(Self())
        public let ocn = Member("ocn", .ocn, "The gaining carrier.")
    }

    /// Changes either the holder or the LRN, because the two changes need different permissions.
    public struct BlockChange: RequestBody {
        public static let shape = Shape(Self(), rules: ["minProperties": 1, "maxProperties": 1])
        public let ocn = Member("ocn", clearable: .ocn, "The correct holder, or null for the open pool.")
        public let lrn = Member("routingNumber", clearable: .lrn)
    }
}
