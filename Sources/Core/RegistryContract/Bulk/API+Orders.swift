import Formats
import Numbering

extension API {
    /// A bulk operation. Exactly one of `numbers`, `range`, `block`, `matching`, `where` and `undoes` selects the numbers.
    public struct Order: RequestBody {
        @nonexhaustive(warn)
        public enum Operation: String, CaseIterable, Sendable {
            case allocate, release, update, lock, unlock, suspend, resume, reclaim, undo, reserve
        }

        public static let shape = Shape(
            Self(), rules: .exactlyOne(of: "numbers", "range", "block", "matching", "where", "undoes"))
        /// The most numbers that `numbers` can list.
        public static let maximumListed = 10_000
        /// The most numbers that a background job can have.
        public static let maximumCount = 1_000_000

        public let operation = Member("operation", .choice(Operation.self))
        public let numbers = Member(
            "numbers", optional: .list(.text).stating("maxItems", .number("\(maximumListed)")), refusesNull: true,
            "A list of numbers. Give exactly one of numbers, range, block, matching, where and undoes."
        )
        public let range = Member("range", optional: .object(OrderRange.self), refusesNull: true)
        public let block = Member("block", optional: .blockInput, refusesNull: true)
        public let matching = Member(
            "matching", optional: .object(OrderSearch.self), refusesNull: true,
            "Let the registry pick available numbers."
        )
        public let held = Member(
            "where", optional: .object(NumberFilters.self), refusesNull: true, "Select from a carrier's numbers."
        )
        public let undoes = Member(
            "undoes", optional: .text, refusesNull: true, "With the operation undo, the ID of an order or import."
        )
        public let ocn = ForCarrier().ocn
        public let fields = Member("fields", optional: .object(NumberFields.self).validatedByHandler)
        public let locks = Locks().locks
        public let days = Member(
            "days", optional: .integer(1...ReserveNumber.maximumDays),
            "How long to reserve the numbers. Defaults to 30."
        )
        public let dryRun = Member("dryRun", .boolean, default: false, "Report the results without writing anything.")
        public let allOrNothing = Member(
            "allOrNothing", .boolean, default: false, "If any number can't be allocated or reserved, take none."
        )
        public let job = Member("job", .boolean, default: false, "Run in the background even if the order is small.")
    }

    /// Consecutive numbers.
    public struct OrderRange: RequestBody {
        public static let shape = Shape(Self())
        public let first = Member("first", .text.stating("minLength", 1).stating("maxLength", 32))
        public let count = Member("count", .integer(1...Order.maximumCount))
    }

    public struct OrderSearch: RequestBody {
        public static let shape = Shape(Self())
        public let count = OrderRange().count
        public let consecutive = Member(
            "consecutive", optional: .boolean, "Take up to 1,000 numbers in a row, all or nothing."
        )
        public let filters = SearchFilters()
    }

    /// The response to an order: a background job, or the results if the order was processed immediately.
    public struct OrderResponse: ResponseBody {
        public static let shape = Shape(Self())
        public let job = Variant(OrderJob.self, status: 202)
        public let report = Variant(OrderReport.self, status: 200)
    }

    /// The results of an order that was processed immediately.
    public struct OrderReport: ResponseBody {
        @nonexhaustive(warn)
        public enum State: String, CaseIterable, Sendable {
            case done
            case notDone = "not-done"
            case undone
        }

        public static let shape = Shape(Self())
        public let id = Member("id", .text)
        public let state = Member("state", .openChoice(State.self))
        public let counts = Member("counts", .object(OrderCounts.self))
        public let routes = OrderJob().routes
        package let carriers: Member<[OCN]?> = OrderJob().carriers
        public let undo = OrderJob().undo
        public let warnings = Member.warnings
        public let results = Member("results", .list(.object(OrderResult.self)))
        public let next = Member("next", nullable: .text, "Always null, because the report has every result.")
    }

    /// A large order's progress, and one page of its results.
    public struct OrderJob: PageBody {
        @nonexhaustive(warn)
        public enum State: String, CaseIterable, Sendable {
            case listing, checking, working, undoing, done
            case notDone = "not-done"
            case undone
            case canceled = "cancelled"
        }

        public static let shape = Shape(Self())
        public let id = Member("id", .text)
        public let state = Member("state", .openChoice(State.self))
        public let isCancelled = Member("isCancelled", .boolean)
        public let problem = Member("problem", optional: .text, "Why the job stopped, unless its owner canceled it.")
        public let total = Member("total", .count)
        public let position = Member("position", .count, "How many numbers the job has processed in this state.")
        public let counts = Member("counts", .object(OrderCounts.self))
        public let routes = Member(
            "routes", optional: .object(RouteCounts.self), "In a dry run or a job that could change routes.")
        package let carriers: Member<[OCN]?> = Member(
            "carriers", optional: .list(.ocn),
            "In an administrator's dry run in a shared cluster, the carriers whose numbers would change.")
        public let undo = Member(
            "undo", optional: .object(OrderUndo.self), "The order that undoes this one, or reclaims what it released.")
        public let customers = Member(
            "customers", optional: .object(UndoneCustomers.self), "In the undo of an import that changed or added some."
        )
        public let warnings = Member.warnings
        public let node = Member("node", .count)
        public let createdAt = Member("createdAt", .time)
        public let updatedAt = Member("updatedAt", .time)
        public let items = Member("results", .list(.object(OrderResult.self)))
        public let next = Member.next
    }

    /// The body of the order that undoes another.
    public struct OrderUndo: ResponseBody {
        public static let shape = Shape(Self())
        public let operation = Member("operation", .text)
        public let held = Member("where", optional: .object(ReleasedNumbers.self), "After a release.")
        public let undoes = Member("undoes", optional: .text, "After any other order.")
    }

    public struct UndoneCustomers: ResponseBody {
        public static let shape = Shape(Self())
        public let done = Member("done", .count, "How many were restored or removed, or at most would be in a dry run.")
        public let left = Member("left", .count, "How many have changed again since, or are still in use.")
    }

    public struct ReleasedNumbers: ResponseBody {
        public static let shape = Shape(Self())
        public let releasedBy = Member("releasedBy", .text)
    }

    public struct OrderJobQuery: RequestQuery {
        public static let shape = Shape(Self())
        public let cursor = Member(
            "cursor", optional: .integer(0...Order.maximumCount), "The `next` value of the previous page."
        )
        public let limit = Member.limit()
    }

    /// How many of an order's numbers had each outcome.
    public struct OrderCounts: ResponseBody {
        public static let shape = Shape(Self())
        public let done = Member("done", .count)
        public let rejected = Member("rejected", .count)
        public let unknown = Member("unknown", .count)
        public let unavailable = Member("unavailable", .count)
        public let possible = Member("possible", .count)
        public let skipped = Member("skipped", .count)
        public let released = Member("released", .count)
    }

    /// The outcome for one number. A rejection's code can add members of its own, as in an error response.
    public struct OrderResult: ResponseBody {
        @nonexhaustive(warn)
        public enum Outcome: String, CaseIterable, Sendable {
            case done, possible, rejected, released, skipped, unknown, unavailable
        }

        public static let shape = Shape(Self())
        public let number = Member("number", .text, "The original input if it is not a valid number.")
        public let outcome = Member("outcome", .openChoice(Outcome.self))
        public let version = Member("version", optional: .version)
        public let code = Member("code", optional: .text, "The error code of a rejection.")
        public let detail = Member("detail", nullable: .text)
    }
}
