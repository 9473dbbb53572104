import Formats
import Numbering

// The members of each row are also the columns of the report's CSV format, in the same order.
extension API {
    /// The query of the utilization and exhaust reports.
    public struct UsageQuery: RequestQuery {
        public static let shape = Shape(Self())
        public let by = Member("by", .choice(ReportGrouping.self), default: .ocn, "How to group the rows.")
        public let ocn = Member.ocnFilter
        public let areaCode = Member.areaCodeFilter
        public let cursor = Member.cursor
        public let limit = Member.limit(maximum: 100, default: 20)
        public let format = Member.format
    }

    public struct UtilizationReport: PageBody {
        public static let shape = Shape(Self(), named: "UtilisationReport")
        public let items = Member("items", .list(.object(UtilizationRow.self)))
        public let next = Member.next
        public let asOf = Member.asOf
    }

    public struct UtilizationRow: ResponseBody {
        public static let shape = Shape(Self(), named: "UtilisationRow")
        public let key = Member("key", .text, "The carrier, area code or block that the row counts.")
        public let ocn = Member("ocn", nullable: .ocn)
        public let assigned = Member("assigned", .count, "Includes the blocks' ported-out numbers.")
        public let intermediate = Member("intermediate", .count)
        public let reserved = Member("reserved", .count)
        public let aging = Member("aging", .count)
        public let administrative = Member("administrative", .count)
        public let available = Member("available", .count)
        public let capacity = Member("capacity", .count)
        public let outsideBlocks = Member(
            "outsideBlocks", .count, "How many of the counted numbers are ported in or from the open pool.")
        public let utilizationPercent = Member(
            "utilisationPercent", .decimal, "The assigned share of `capacity`. Ignore it if `capacity` is 0.")
        public let company = Member("company", optional: .text, "The name of the carrier in `ocn`.")
    }

    public struct ExhaustReport: PageBody {
        public static let shape = Shape(Self())
        public let items = Member("items", .list(.object(ExhaustRow.self)))
        public let next = Member.next
        public let asOf = Member.asOf
    }

    public struct ExhaustRow: ResponseBody {
        public static let shape = Shape(Self())
        public let key = Member("key", .text, "The carrier, area code or block that the row counts.")
        public let ocn = Member("ocn", nullable: .ocn)
        public let available = Member("available", .count)
        public let capacity = Member("capacity", .count)
        public let utilizationPercent = Member(
            "utilisationPercent", .decimal, "The assigned share of `capacity`. Ignore it if `capacity` is 0.")
        public let monthlyGrowth = Member(
            "monthlyGrowth", .decimal, "The average sales from the blocks in the last six months.")
        public let monthsToExhaust = Member("monthsToExhaust", nullable: .decimal)
        public let justifiesGrowth = Member(
            "justifiesGrowth", .boolean, "Whether at least 75% is used and the rest runs out within six months."
        )
    }

    public struct DisconnectionQuery: RequestQuery {
        public static let shape = Shape(Self())
        public let ocn = Member.ocnFilter
        public let since = Member(
            "since", optional: .time(orDay: .beginning), "On or after this date, such as 2026-01-31."
        )
        public let before = Member("before", optional: .time(orDay: .beginning), "Before this date or time.")
        public let cursor = Member.cursor
        public let limit = Member.limit()
        public let format = Member.format
    }

    public struct Disconnection: ResponseBody {
        public static let shape = Shape(Self())
        public let number = Member("number", .number)
        public let date = Member("date", .text.stating("format", "date"), "The day in UTC, such as 2026-01-31.")
        public let time = Member("time", .time)
        public let ocn = Member("ocn", nullable: .ocn)
        public let isReassigned = Member("isReassigned", .boolean)
    }
}
