import Numbering

extension API {
    /// A port order without its numbers. An order that was not placed has only a state, a carrier and a due date.
    public struct PortOrderSummary: ResponseBody {
        public static let shape = Shape(Self())
        public let id = Member("id", nullable: .text, "Null if the order was not placed.")
        public let state = Member("state", .word(among: ["not-placed"] + PortOrderState.allCases.map(\.rawValue)))
        public let gaining = Member("gaining", optional: .ocn)
        public let losing = Member("losing", nullable: .ocn)
        public let dueAt = Member("dueAt", .time)
        public let dueAtLocal = Member.localTime("dueAtLocal")
        public let proposedDueAt = Port().proposedDueAt
        public let portNowFrom = Port().portNowFrom
        public let hasPIN = Member("hasPIN", optional: .boolean)
        public let respondBy = Member("respondBy", nullable: .time)
        public let respondByLocal = Member.localTime("respondByLocal")
        public let silence = Member("silence", nullableChoice: PortSilence.self)
        public let reference = Member("reference", nullable: .text)
        public let details = ServiceRecord()
        public let routing = Member(
            "routing", optional: .object(PlannedRouting.self), "What the numbers get at the instant of the port."
        )
        public let remarks = Member("remarks", nullable: .text)
        public let answer = Member("answer", nullable: .text)
        public let corrects = Member("corrects", nullable: .text, "The ID of the order that this order corrects.")
        public let placedAt = Member("placedAt", optional: .time)
        public let changedAt = Member("changedAt", optional: .time)
        public let changedBy = Member("changedBy", nullableChoice: PortParty.self)
        public let counts = Member("counts", optional: .object(PortOrderCounts.self))
        public let reversed = Member(
            "reversed", optional: .boolean,
            "True if the order took place and all of its numbers were then reversed. Its state stays `completed`."
        )
    }

    public struct PortOrderCounts: ResponseBody {
        public static let shape = Shape(Self())
        public let numbers = Member("numbers", .count)
        public let unanswered = Member("unanswered", .count)
        public let takenOut = Member("takenOut", .count)
    }

    public struct PortOrderStatus: ResponseBody {
        public static let shape = Shape(Self())
        public let order = PortOrderSummary()
        public let verdict = Member.verdict
        public let verdictDetail = Member.verdictDetail
        public let conversation = Member.conversation
        public let otherDesk = Member.otherDesk
        public let numbers = Member("numbers", .list(.object(PortOrderNumber.self)))
        public let warnings = Member.warnings
    }

    public struct PortOrderNumber: ResponseBody {
        public static let shape = Shape(Self())
        public let number = Member("number", .text)
        public let state = Member(
            "state", .text, "The state of the number's port. If the order was not placed: portable or obstructed."
        )
        public let cause = Member("cause", nullableChoice: PortCause.self)
        public let obstacles = Member("obstacles", .list(.object(PortObstacle.self)))
        public let verdict = Member.verdict
        public let routing = Member(
            "routing", optional: .object(PlannedRouting.self), "The number's own values, which override the order's."
        )
        public let reversed = Member(
            "reversed", optional: .boolean,
            "True if the number was ported and then reversed. Its state stays `completed`."
        )
    }

    public struct PortOrderQuery: RequestQuery {
        public static let shape = Shape(Self())
        public let filter = PortFilter()
        public let cursor = Member.cursor
        public let limit = Member.limit()
    }

    public struct PortOrderRequest: RequestBody {
        public static let shape = Shape(Self())
        public let ocn = Member.gainingCarrier
        public let numbers = Member(
            "numbers", optional: .list(.text, minimum: 1, limit: PortOrderRecord.maximumCount),
            "Required unless pin or corrects is given."
        )
        public let dueAt = Member("dueAt", .time)
        public let details = ServiceRecordDraft()
        public let routing = Member.portRouting
        public let numberRouting = Member.numberRouting
        public let replaceRouting = Member.replaceRouting
        public let remarks = Member("remarks", optional: .line(atMost: PortOrderStep.remarksLength))
        public let reference = Member("reference", optional: .line(atMost: referenceLength))
        public let pin = Member(
            "pin", optional: .pin,
            """
            A PIN that covers all the numbers, so that no approval is needed. Without numbers, a customer's PIN ports \
            all of that customer's numbers.
            """
        )
        public let corrects = Member(
            "corrects", optional: .text,
            """
            The ID of an earlier order whose rejected, expired or stopped numbers this order requests again. The \
            numbers, the reference, the CSR details and the routing default to those of the earlier order.
            """
        )
        public let dryRun = Member("dryRun", .boolean, default: false, "Check portability without placing the order.")
        public let leaveOut = Member(
            "leaveOut", .boolean, default: false,
            "Omit numbers that are not portable instead of failing the whole order."
        )

        package static let referenceLength = 64
    }

    /// The members that every change to a port order accepts.
    public struct PortOrderStep: RequestBody {
        public static let shape = Shape(Self())
        public let remarks = Member("remarks", optional: .line(atMost: remarksLength))
        public let numbers = Member(
            "numbers", optional: .list(.text, limit: PortOrderRecord.maximumCount),
            "The numbers to act on. Defaults to all."
        )

        package static let remarksLength = PortDetails.remarksLength
    }

    public struct PortOrderRejection: RequestBody {
        public static let shape = Shape(Self())
        public let cause = Member.cause { $0.permitsRejection || $0.permitsConflict }
        public let step = PortOrderStep()
    }

    public struct PortOrderDueDate: RequestBody {
        public static let shape = Shape(Self())
        public let dueAt = Member("dueAt", .time)
        public let step = PortOrderStep()
    }
}
