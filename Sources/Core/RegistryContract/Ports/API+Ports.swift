import Numbering

extension API {
    /// A number's port. The two carriers, the subscriber and administrators can see it.
    public struct Port: ResponseBody {
        public static let shape = Shape(Self())
        public let state = Member("state", .openChoice(PortState.self))
        public let gaining = Member("gaining", .ocn)
        public let losing = Member("losing", nullable: .ocn)
        public let hasPIN = Member("hasPIN", .boolean)
        public let requestedAt = Member("requestedAt", .time)
        public let respondBy = Member("respondBy", nullable: .time)
        public let dueAt = Member("dueAt", .time)
        public let proposedDueAt = Member(
            "proposedDueAt", optional: .time,
            "An earlier date that the gaining carrier has asked for. dueAt stands until the losing carrier accepts it."
        )
        public let portNowFrom = Member(
            "portNowFrom", optional: .time,
            "From this time on, the gaining carrier can carry out an approved port before it is due."
        )
        public let conflictUntil = Member("conflictUntil", nullable: .time)
        public let silence = Member("silence", .openChoice(PortSilence.self))
        public let approvedAt = Member("approvedAt", nullable: .time)
        public let cause = Member("cause", nullableChoice: PortCause.self)
        public let changedAt = Member("changedAt", .time)
        public let changedBy = Member("changedBy", nullableChoice: PortParty.self)
        public let routingNumber = Member(
            "routingNumber", nullable: .text, "The gaining carrier's LRN at the time of the port request."
        )
        public let routing = Member(
            "routing", optional: .object(PlannedRouting.self), "What the number gets at the instant of the port."
        )
        public let order = Member("order", nullable: .text, "The port order that the port belongs to.")
        public let orderReference = Member(
            "orderReference", optional: .text, "The order's reference. Only the two carriers and administrators see it."
        )
        public let formerCause = Member("formerCause", nullableChoice: PortCause.self)
        public let answer = Member(
            "answer", optional: .text,
            "The losing carrier's remarks on a rejection or dispute. Only the two carriers and administrators see them."
        )
        public let reversed = Member(
            "reversed", optional: .boolean,
            "True if the port took place and was then reversed. Its state is `cancelled`."
        )
        public let details = ServiceRecord()
    }

    /// The customer service record (CSR) details of a port. Only the two carriers and administrators see them.
    public struct ServiceRecord: ResponseBody {
        public static let shape = Shape(Self())
        public let name = Member("name", nullable: .text)
        public let accountNumber = Member("accountNumber", nullable: .text)
        public let postalCode = Member("postalCode", nullable: .text)
        public let authorizedOn = Member("authorisedOn", nullable: .text)
        public let documentsURL = Member("documentsURL", nullable: .text, "A link to the LOA and a recent bill.")
    }

    /// The response of every step, at both addresses. Only `state` is always there, because a number may have no port that
    /// the caller can see.
    public struct PortStatus: ResponseBody {
        public static let shape = Shape(Self())
        public let id = Member("id", nullable: .text, "Null for a port of one number that has no ID.")
        public let status = Member(
            "status", optionalChoice: PortState.self, "The port's state, which is the same at both addresses.")
        public let state = Member(
            "state", .word(among: ["none", "pending", "ended"] + PortStage.allCases.map(\.rawValue)),
            "At a number's address: none, pending, completed or ended. At an ID: the status, or placing or moving.")
        public let gaining = Member("gaining", optional: .ocn)
        public let losing = Member("losing", nullable: .ocn)
        public let dueAt = Member("dueAt", optional: .time)
        public let dueAtLocal = Member.localTime("dueAtLocal")
        public let completesAt = Member("completes_at", nullable: .time, "The due date, while the port is pending.")
        public let proposedDueAt = Port().proposedDueAt
        public let portNowFrom = Port().portNowFrom
        public let hasPIN = Member("hasPIN", optional: .boolean)
        public let respondBy = Member("respondBy", nullable: .time)
        public let respondByLocal = Member.localTime("respondByLocal")
        public let silence = Member("silence", nullableChoice: PortSilence.self)
        public let cause = Member("cause", optionalChoice: PortCause.self, "Why the port is in conflict.")
        public let conflictUntil = Member("conflictUntil", optional: .time, "When a port in conflict expires.")
        public let reference = Member("reference", nullable: .text)
        public let details = ServiceRecord()
        public let routing = Member(
            "routing", optional: .object(PlannedRouting.self), "What the numbers get at the instant of the port."
        )
        public let remarks = Member("remarks", nullable: .text)
        public let answer = Member("answer", nullable: .text)
        public let corrects = Member("corrects", nullable: .text, "The ID of the port that this one resubmits.")
        public let placedAt = Member("placedAt", optional: .time)
        public let changedAt = Member("changedAt", optional: .time)
        public let changedBy = Member("changedBy", nullableChoice: PortParty.self)
        public let counts = Member("counts", optional: .object(PortOrderCounts.self))
        public let reversed = Member(
            "reversed", optional: .boolean, "True if all numbers were ported and then reversed.")
        public let verdict = Member.verdict
        public let verdictDetail = Member.verdictDetail
        public let conversation = Member.conversation
        public let otherDesk = Member.otherDesk
        public let numbers = Member(
            "numbers", optional: .list(.object(PortOrderNumber.self)), "At a number's address, only that number.")
        public let number = Member("number", optional: .object(Number.self), "The number's record, at its address.")
        public let warnings = Member.warnings
    }

    public struct PortOrderCounts: ResponseBody {
        public static let shape = Shape(Self())
        public let numbers = Member("numbers", .count)
        public let unanswered = Member("unanswered", .count)
        public let takenOut = Member("takenOut", .count)
    }

    public struct PortOrderNumber: ResponseBody {
        public static let shape = Shape(Self())
        public let number = Member("number", .text)
        public let state = Member("state", .text, "The state of the number's port, or obstructed if it has none.")
        public let cause = Member("cause", nullableChoice: PortCause.self)
        public let obstacles = Member("obstacles", .list(.object(PortObstacle.self)))
        public let verdict = Member.verdict
        public let routing = Member(
            "routing", optional: .object(PlannedRouting.self), "The number's own values, which override the port's."
        )
        public let reversed = Member("reversed", optional: .boolean, "True if the number was ported and then reversed.")
    }

    /// The `state` at a number's address.
    package enum PortSummary: String, Sendable {
        case none
        /// The port can still complete.
        case pending
        case completed
        /// The port ended without completing.
        case ended

        package init(_ state: PortState) {
            switch state {
            case .idle: self = .none
            case .cooling, .requested, .approved, .conflict: self = .pending
            case .completed: self = .completed
            case .rejected, .cancelled, .expired: self = .ended
            }
        }
    }

    public struct Portability: ResponseBody {
        public static let shape = Shape(Self())
        public let number = Member("number", .number)
        public let isEligible = Member("isEligible", .boolean)
        public let obstacles = Member("obstacles", .list(.object(PortObstacle.self)))
    }

    /// A reason that a number is not portable.
    public struct PortObstacle: ResponseBody {
        public static let shape = Shape(Self())
        public let code = Member("code", .openChoice(ProblemCode.self))
        public let title = Member("title", .text)
        public let detail = Member("detail", optional: .text)
        public let field = Member(
            "field", optional: .text, "The part of a request that is at fault. `routing` means that it needs a route.")
        public let value = Member("value", optional: .text, "The value at fault, unless it is a secret.")
    }
}

extension Member where Value == String? {
    static func localTime(_ name: String) -> Member {
        Member(name, nullable: .text, "In the number's local time, such as 2026-12-26 22:00 America/New_York.")
    }
}

extension Member where Value == PortMatch? {
    static let verdict = Member(
        "verdict", optionalChoice: PortMatch.self,
        "How the request compares with your customers. Only the losing carrier gets it, when it reads a pending port.")
}

extension Member where Value == String? {
    static let verdictDetail = Member("verdictDetail", optional: .text, "The verdict in words.")
}
