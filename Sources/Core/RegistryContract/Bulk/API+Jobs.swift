import Numbering

extension API {
    /// A bulk order or an import, in the list of jobs.
    public struct JobSummary: ResponseBody {
        public static let shape = Shape(Self())
        public let id = Member("id", .text, "The request's idempotency key.")
        public let kind = Member(
            "kind", .text,
            "An order's operation, or `import`, `migration`, `block-import`, `area-code-import` or `carrier-import`.")
        public let name = Member("name", optional: .text, "The name of an import's file.")
        public let state = Member(
            "state", .openChoice(OrderJob.State.self),
            "An import that ended early is `cancelled`, and `GET /v1/imports/{id}` says why.")
        public let isBackground = Member("isBackground", .boolean, "Whether `GET /v1/orders/{id}` has the results.")
        public let ocn = Member("ocn", optional: .ocn, "The carrier, if a system administrator sees another's job.")
        public let isDryRun = Member("isDryRun", .boolean)
        public let fields = Member("fields", .list(.text), "The names of the fields that an order set.")
        public let total = Member("total", .count)
        public let position = Member("position", .count, "How many numbers the job has processed in this state.")
        public let done = Member("done", .count, "How many numbers or rows were changed, or would be in a dry run.")
        public let rejected = Member("rejected", .count)
        public let remaining = Member(
            "remaining", optional: .count, "How many rows of an import have not been processed."
        )
        public let undo = OrderJob().undo
        public let actor = Member("actor", .text, "The account or API key that started the job.")
        public let createdAt = Member("createdAt", .time)
        public let updatedAt = Member("updatedAt", .time)
    }
}
