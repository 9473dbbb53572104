import Formats
import Numbering

extension API {
    /// The filters that select some of a carrier's numbers.
    public struct NumberFilters: RequestBody {
        public static let shape = Shape(Self())
        public let ocn = Member.ocnFilter
        public let areaCode = Member.areaCodeFilter
        public let block = Member.blockFilter
        public let state = Member("state", optional: .choice(NumberState.self), "Filter by number state.")
        public let type = Member("type", optional: .choice(LineType.self), "Filter by line type.")
        public let text = Member(
            "q", optional: .text(1...100),
            "Search for a range, for digits in the number, or for word prefixes in the caller name, location or tags."
        )
        public let reference = Member("reference", optional: .filter, "Filter by the carrier's own reference.")
        public let customer = Member("customer", optional: .filter, "Filter by customer ID or reference.")
        public let tag = Member("tag", optional: .filter, "Filter by one whole tag. Case matters.")
        public let custom = Member(
            "custom", optional: .filter,
            "Filter by a custom field: `name=value`, `name` for any value, or `name:none` for none.")
        public let route = Member(
            "route", optional: .choice(RouteFilter.self),
            "With `none`, only numbers in service whose calls have no route.")
        public let releasedBy = Member(
            "releasedBy", optional: .filter,
            "Only the aging numbers that the order with this ID released. A reclaim also takes those that it freed at once."
        )
        public let all = Member("all", optional: .boolean, "An order without any other filter needs `true` here.")
    }

    @nonexhaustive(warn)
    public enum RouteFilter: String, CaseIterable, Sendable {
        case missing = "none"
    }

    public struct NumberListQuery: RequestQuery {
        public static let shape = Shape(Self())
        public let filters = NumberFilters()
        public let asOf = Member.asOfFilter
        package let ownCarriers: Member<Bool?> = Member(
            "ownCarriers", optional: .boolean,
            "In a shared cluster, list only what an order with these filters covers: your company's carriers, unless `ocn` names another."
        )
        public let cursor = Member.cursor
        public let limit = Member.limit()
    }

    public struct NumberExportQuery: RequestQuery {
        public static let shape = Shape(Self())
        public let filters = NumberFilters()
        public let asOf = Member.asOfFilter
        public let format = Member("format", optional: .choice(NumberExportFormat.self), "Defaults to csv.")
        public let fields = Member("fields", optional: .text, "The columns of a table, separated by commas.")
        public let paged = Member(
            "paged", optional: .boolean,
            "Return a few megabytes of CSV instead of a stream, so that you can read slowly or change nodes.")
        public let cursor = Member(
            "cursor", optional: .text, "The `E164-Next` of the previous page. Only the first has the header row.")
    }

    @nonexhaustive(warn)
    public enum NumberExportFormat: String, CaseIterable, Sendable {
        case csv
        /// One JSON object per line.
        case ndjson
        /// An Excel workbook with text cells.
        case xlsx
    }

    public struct LookUp: RequestBody {
        public static let shape = Shape(Self())
        /// The most numbers that one request can contain.
        public static let maximumCount = 10_000
        public let numbers = Member("numbers", .list(.text, limit: maximumCount))
        public let expandRanges = Member(
            "expandRanges", .boolean, default: false,
            "Return a row for each number of a range such as 2125550100-0199, instead of one row for each entry."
        )
        public let since = Member(
            "since", optional: .time(orDay: .beginning),
            "Report whether each number was disconnected on or after this date (in UTC) or time."
        )
        public let csv = Member("csv", .boolean, default: false, "Return the rows as CSV instead of JSON.")

        /// The members of a row that a table has.
        package static func columns(hasDate: Bool) -> [String] {
            ["number", "state", "ocn", "assignee", "type", "obstacles"] + (hasDate ? ["disconnected"] : []) + ["detail"]
        }
    }

    public struct LookUpReport: ResponseBody {
        public static let shape = Shape(Self())
        public let items = Member("items", .list(.object(LookUpRow.self)), "One row per input, in the same order.")
        public let asOf = Member.asOf
    }

    public struct LookUpRow: ResponseBody {
        public static let shape = Shape(Self())
        public let number = Member("number", .text, "The original input if it is not a valid number.")
        public let state = Member("state", nullableChoice: NumberState.self)
        public let ocn = Member("ocn", nullable: .ocn)
        public let assignee = Member("assignee", nullable: .text)
        public let type = Member("type", nullableChoice: LineType.self)
        public let obstacles = Member(
            "obstacles", .list(.text), default: [], "Codes for why the number is not portable now."
        )
        public let isDisconnected = Member(
            "isDisconnected", optional: .boolean, "Whether `disconnected` is `yes`. Omitted if it is `no-data`."
        )
        public let disconnected = Member(
            "disconnected", optionalChoice: DisconnectionAnswer.self,
            "The answer to `since`. It is `no-data` if the number's records do not reach back that far."
        )
        public let code = Member("code", optional: .text, "The error code, if the number is invalid or not assignable.")
        public let detail = Member("detail", nullable: .text)
        public let rule = Member("rule", optional: .text, "The rule of the numbering plan that the number breaks.")
    }
}

extension ValueType where Value == String {
    /// An empty filter is ambiguous: it could match everything or nothing.
    fileprivate static let filter = string(
        "must not be empty", schema: ["minLength": 1], parse: { $0.isEmpty ? nil : $0 }
    )
}
