import Numbering

extension API {
    /// A bulk order or an import, in the list of jobs.
    public struct JobSummary: ResponseBody {
        public static let shape = Shape(Self())
        public let id = Member("id", .text, "The request's idempotency key, without the chunk number of an import.")
        public let kind = Member("kind", .text, "An order's operation, or `import`, `block-import` or `migration`.")
        public let state = Member("state", .openChoice(OrderJob.State.self), "An import is `done` after every chunk.")
        public let isBackground = Member("isBackground", .boolean, "Whether `GET /v1/orders/{id}` has the results.")
        public let ocn = Member("ocn", optional: .ocn, "The carrier, if a system administrator sees another's job.")
        public let isDryRun = Member("isDryRun", .boolean)
        public let fields = Member("fields", .list(.text), "The names of the fields that an order set.")
        public let total = Member("total", .count)
        public let position = Member("position", .count, "How many numbers the job has processed in this state.")
        public let done = Member("done", .count, "How many numbers or rows were changed, or would be in a dry run.")
        public let rejected = Member("rejected", .count)
        public let remaining = Member(
            "remaining", optional: .count, "In an import from the console, how many rows of the file have not arrived."
        )
        public let actor = Member("actor", .text, "The account or API key that started the job.")
        public let createdAt = Member("createdAt", .time)
        public let updatedAt = Member("updatedAt", .time)
    }
}
