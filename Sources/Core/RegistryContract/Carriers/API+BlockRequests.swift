import Numbering

extension API {
    /// A carrier's request for a CO code or a thousands-block.
    public struct BlockRequest: ResponseBody {
        public static let shape = Shape(Self())
        public let id = Member("id", .text)
        public let state = Member("state", .openChoice(BlockRequestRecord.State.self))
        public let ocn = Member("ocn", .ocn)
        public let company = Member("company", nullable: .text)
        public let areaCode = Member("areaCode", .text)
        public let place = Member("place", nullable: .text, "The preferred rate center or town.")
        public let wholeCode = Member("wholeCode", .boolean, "Whether the carrier requests a full CO code.")
        public let purpose = Member("purpose", .text)
        public let block = Member("block", nullable: .block, "The block that was granted.")
        public let reason = Member("reason", nullable: .text, "Why the request was denied.")
        public let warnings = Member.warnings
        public let createdAt = Member("createdAt", .time)
        public let updatedAt = Member("updatedAt", .time)
        public let version = Member("version", .version)
    }

    /// A block request, with the facts that an administrator needs to decide on the request.
    public struct BlockRequestDetails: ResponseBody {
        public static let shape = Shape(Self())
        public let request = BlockRequest()
        public let use = Member("use", .object(BlockRequestUse.self), "The utilization of the carrier's blocks.")
        public let free = Member(
            "free", .list(.block), "Blocks that could be granted. Only system administrators see them."
        )
    }

    /// The requesting carrier's utilization in the request's rate center or area code.
    public struct BlockRequestUse: ResponseBody {
        public static let shape = Shape(Self())
        public let rateCenter = Member(
            "rateCenter", optional: .text,
            "The rate center that `place` names. Without one, the figures are those of the area code."
        )
        public let assigned = Member("assigned", .count)
        public let available = Member("available", .count)
        public let capacity = Member("capacity", .count)
        public let percent = Member("percent", .decimal)
        public let justifiesGrowth = Member(
            "justifiesGrowth", .boolean, "Whether at least 75% is used and the rest runs out within six months."
        )
    }

    public struct BlockRequestQuery: RequestQuery {
        public static let shape = Shape(Self())
        public let ocn = Member.ocnFilter
        public let open = Member("open", .boolean, default: false, "Return only requests that await a decision.")
        public let cursor = Member.cursor(parse: { BlockRequestID($0) }, print: { $0.text })
        public let limit = Member.limit()
    }

    public struct BlockRequestDraft: RequestBody {
        public static let shape = Shape(Self())
        public let areaCode = Member("areaCode", .areaCode)
        public let purpose = Member("purpose", .text)
        public let place = Member("place", optional: .text, "The preferred rate center or town.")
        public let wholeCode = Member("wholeCode", .boolean, default: false, "Request a full CO code.")
        public let ocn = Member("ocn", optional: .ocn, "The requesting carrier. Defaults to your own.")
    }

    public struct BlockRequestGrant: RequestBody {
        public static let shape = Shape(Self())
        public let block = Member("block", .blockInput)
        public let rateCenter = Member(
            "rateCentre", optional: .text(1...60), "The block's rate center, such as SEATTLE, WA.")
    }

    public struct BlockRequestRefusal: RequestBody {
        public static let shape = Shape(Self())
        public let reason = Member("reason", .text, "The reason, which the carrier will see.")
    }
}
