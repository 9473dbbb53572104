import Numbering

extension API {
    public struct ImportWaitQuery: RequestQuery {
        public static let shape = Shape(Self())
        public let wait = Member("wait", .integer(0...60), default: 0, "How many seconds to wait for the job's end.")
    }

    /// An import or its preview.
    public struct Import: ResponseBody {
        public static let shape = Shape(Self())
        public let id = Member("id", .text, "The upload's idempotency key.")
        public let kind = Member("kind", .openChoice(ImportKind.self))
        public let name = Member("name", nullable: .text, "The file's name.")
        public let state = Member("state", .openChoice(ImportState.self))
        public let isDryRun = Member("isDryRun", .boolean)
        public let node = Member("node", nullable: .count, "The node that took the file.")
        public let total = Member("total", .count, "The file's rows, with ranges expanded. It grows while reading.")
        public let position = Member("position", .count, "How many rows have been processed.")
        public let changed = Member("changed", .count)
        public let rejected = Member("rejected", .count)
        public let actor = Member("actor", .text, "The account or API key that started the job.")
        public let createdAt = Member("createdAt", .time)
        public let updatedAt = Member("updatedAt", .time)
        public let problem = Member("problem", optional: .object(ImportFailure.self), "Why the job failed.")
        public let report = Member(
            "report", optional: .object(ImportReport.self), "After the job's end, and only from its node.")
    }

    /// Why an import failed, with the members of an error response.
    public struct ImportFailure: ResponseBody {
        public static let shape = Shape(Self())
        public let status = Member("status", .count)
        public let code = Member("code", .text)
        public let detail = Member("detail", .text)
        public let remedy = Member("remedy", optionalChoice: FileRemedy.self, "The setting that may let the file pass.")
        public let choices = Member("choices", optional: .list(.text), "The likely values of that setting.")
    }
}
