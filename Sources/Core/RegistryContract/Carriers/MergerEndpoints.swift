import Numbering

/// The endpoints for carrier mergers (SPID migrations), which only system administrators can use.
public struct MergerEndpoints: EndpointGroup {
    public let start = Endpoint<Void, API.MergerRequest, API.Merger>(
        .post, "/v1/mergers", "Move all or part of a carrier's blocks, numbers, customers and pending ports to another",
        [.dryRun, .bulk], statuses: [202, 200], problems: [.approvalNeeded, .ocnUnknown, .ocnInactive],
        scope: .needs(.mergeCarriers)
    )
    public let list = Endpoint<Void, API.MergerQuery, API.Page<API.Merger>>(
        .get, "/v1/mergers", "List carrier mergers", scope: .needs(.mergeCarriers)
    )
    public let show = Endpoint<String, API.NoQuery, API.Merger>(
        .get, "/v1/mergers/{id}", "Show a carrier merger's progress", scope: .needs(.mergeCarriers)
    )
    public let stop = Endpoint<String, API.Nothing, API.Merger>(
        .post, "/v1/mergers/{id}/stop", "Stop a running merger. What it has moved stays moved",
        scope: .needs(.mergeCarriers)
    )
}

extension API {
    public struct MergerRequest: RequestBody {
        public static let shape = Shape(Self())
        public let from = Member("from", .ocn, "The carrier that gives up the records.")
        public let to = Member("to", .ocn, "The carrier that receives them.")
        public let blocks = Member(
            "blocks", optional: .list(.blockInput, minimum: 1, limit: MergerScope.maximumBlockCount),
            refusesNull: true,
            "Move only what lies in these CO codes and thousands-blocks. Omit it to move the whole carrier."
        )
    }

    public struct MergerQuery: RequestQuery {
        public static let shape = Shape(Self())
        public let cursor = Member.cursor(parse: { Identifier(uuid: $0) }, print: { $0.uuid })
        public let limit = Member.limit()
    }

    public struct Merger: ResponseBody {
        public static let shape = Shape(Self())
        public let id = Member("id", nullable: .text, "Null in a dry run.")
        public let state = Member("state", .openChoice(MergerRecord.State.self))
        public let from = Member("from", .ocn)
        public let to = Member("to", .ocn)
        public let blocks = Member("blocks", .list(.block), "The chosen blocks. Empty for a whole carrier.")
        public let planned = Member("planned", .object(MergerTotals.self), "What there was to move at the start.")
        public let moved = Member("moved", .object(MergerTotals.self))
        public let remaining = Member(
            "remaining", nullable: .object(MergerTotals.self),
            "What the old carrier still had when the merger completed. Null until then."
        )
        package let hidesCounts: Member<Bool?> = Member(
            "hidesCounts", optional: .boolean,
            "True if the carrier is another member's, so that all totals but those of blocks and numbers read 0."
        )
        public let conflicts = Member("conflicts", .list(.object(MergerFinding.self)))
        public let node = Member("node", .count, "The node that runs or ran the merger.")
        public let startedAt = Member("startedAt", .time)
        public let updatedAt = Member("updatedAt", .time)
        public let warnings = Member.warnings
    }

    public struct MergerTotals: ResponseBody {
        public static let shape = Shape(Self())
        public let blocks = Member("blocks", .count)
        public let numbers = Member("numbers", .count)
        public let customers = Member("customers", .count)
        public let users = Member("users", .count, "The accounts of customers' users.")
        public let ports = Member(
            "ports", .count, "Ports that are pending or can be resubmitted, and unanswered reversals.")
        public let portOrders = Member("portOrders", .count)
    }

    /// One kind of conflict, and the records that have it.
    public struct MergerFinding: ResponseBody {
        public static let shape = Shape(Self())
        public let kind = Member("kind", .openChoice(MergerConflict.Kind.self))
        public let blocking = Member("blocking", .boolean, "Whether the conflict prevents the merger from starting.")
        public let detail = Member("detail", .text, "What the conflict is, and what the merger does about it.")
        public let count = Member("count", .count)
        public let examples = Member(
            "examples", .list(.text), "Up to ten numbers, blocks, fields, customers or port orders.")
    }
}
