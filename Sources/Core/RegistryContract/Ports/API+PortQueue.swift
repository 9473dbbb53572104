import Numbering

extension API {
    public struct PortQueueQuery: RequestQuery {
        @nonexhaustive(warn)
        public enum View: String, CaseIterable, Sendable {
            case open, attention, waiting, scheduled, closed, all
        }

        public static let shape = Shape(Self())
        public let view = Member(
            "view", .choice(View.self), default: .open,
            """
            open has three parts: attention (you have a task), waiting (for the other carrier) and scheduled. closed \
            lists the ports that have ended.
            """
        )
        public let side = Member(
            "side", optional: .choice(PortSide.self), "gaining lists only port-ins, and losing only port-outs."
        )
        public let ocn = Member("ocn", optional: .ocn, "Filter by carrier. Defaults to your own.")
        public let cursor = Member.cursor
        public let limit = Member.limit()
    }

    public struct PortQueuePage: PageBody {
        public static let shape = Shape(Self())
        public let items = Member("items", .list(.object(PortQueueEntry.self)))
        public let next = Member.next
        public let isComplete = Member(
            "isComplete", .boolean,
            "False if the queue has grown too long to sort since your first page. Start again from there."
        )
        public let asOf = Member.asOf
    }

    /// A single port, a port order, or an unanswered request to reverse either.
    public struct PortQueueEntry: ResponseBody {
        @nonexhaustive(warn)
        public enum Kind: String, CaseIterable, Sendable {
            case port, order, reversal
        }

        @nonexhaustive(warn)
        public enum Task: String, CaseIterable, Sendable {
            case respond
            case answerDate = "answer-date"
            case correct
            case resolveConflict = "resolve-conflict"
            case followUp = "follow-up"
            case answerReversal = "answer-reversal"
        }

        public static let shape = Shape(Self())
        public let id = Member("id", .text, "The number of a single port, or the ID of an order or a reversal.")
        public let kind = Member("kind", .openChoice(Kind.self))
        public let path = Member("path", .text, "Where to read it. Its steps are below, such as /approve.")
        public let number = Member("number", nullable: .number, "The first number that was requested.")
        public let count = Member("count", .count, "How many numbers are being ported.")
        public let gaining = Member("gaining", .ocn)
        public let losing = Member("losing", nullable: .ocn)
        public let state = Member("state", .openChoice(PortState.self))
        public let reversed = PortStatus().reversed
        public let task = Member("task", nullableChoice: Task.self, "What you have to do, or null.")
        public let deadline = Member("deadline", nullable: .time, "When the task is due, or else the port's next step.")
        public let deadlineLocal = Member.localTime("deadlineLocal")
        public let dueAt = Member("dueAt", nullable: .time, "When the numbers port. Null for a reversal.")
        public let dueAtLocal = Member.localTime("dueAtLocal")
        public let hasPIN = Member("hasPIN", .boolean)
        public let reference = Member("reference", nullable: .text)
        public let details = ServiceRecord()
        public let cause = Member("cause", nullableChoice: PortCause.self)
        public let lastRemarkBy = Member(
            "lastRemarkBy", nullableChoice: PortParty.self, "Who wrote the latest remark on a pending or rejected port."
        )
        public let verdict = Member.verdict
        public let verdictDetail = Member.verdictDetail
        public let requestedAt = Member("requestedAt", .time)
        public let changedAt = Member("changedAt", .time)
    }
}
