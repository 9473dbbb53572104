import Numbering

/// The endpoints for reversing a mistaken port. One carrier asks and the other answers, or an administrator decides.
public struct PortReversalEndpoints: EndpointGroup {
    public typealias Request = Endpoint<String, API.PortReversalRequest, API.PortReversal>
    public typealias Step = Endpoint<String, API.Nothing, API.PortReversal>

    public let requestForNumber = Request(
        .post, "/v1/numbers/{number}/port/reverse", "Ask to reverse a number's latest port",
        [.dryRun, .preview, .returnsVersion], problems: Self.problems + [.number, .rule], scope: .needs(.reversePort)
    )
    public let requestForOrder = Request(
        .post, "/v1/port-orders/{id}/reverse", "Ask to reverse a completed port order",
        [.dryRun, .preview, .returnsVersion, .bulk], problems: Self.problems, scope: .needs(.reversePort)
    )
    public let list = Endpoint<Void, API.PortReversalQuery, API.Page<API.PortReversalSummary>>(
        .get, "/v1/port-reversals", "List port reversals", .needsCurrentCopy, scope: .needs(.listPorts)
    )
    public let show = Endpoint<String, API.NoQuery, API.PortReversal>(
        .get, "/v1/port-reversals/{id}", "Show a port reversal with all its numbers", .returnsVersion,
        scope: .needs(.listPorts)
    )
    public let approve = step("approve", "Approve the other carrier's request, which reverses the port")
    public let reject = step("reject", "Reject the other carrier's request to reverse a port")
    public let cancel = step("cancel", "Cancel your request to reverse a port")

    private static let problems: [ProblemCode] = [
        .notAssigned, .notHolder, .state, .taken, .portLock, .portPending, .portState, .portTooLate, .ocnInactive,
    ]

    private static func step(_ verb: String, _ summary: String) -> Step {
        Step(
            .post, "/v1/port-reversals/{id}/" + verb, summary, [.versioned, .bulk], problems: problems,
            scope: .needs(.reversePort)
        )
    }
}

extension API {
    public struct PortReversalRequest: RequestBody {
        public static let shape = Shape(Self())
        public let cause = Member(
            "cause", .choice(PortReversalRecord.Cause.self), default: .other, "Why the port was a mistake."
        )
    }

    public struct PortReversalQuery: RequestQuery {
        public static let shape = Shape(Self())
        public let ocn = Member.ocnFilter
        public let cursor = Member.cursor(parse: { Identifier(uuid: $0) }, print: { $0.uuid })
        public let limit = Member.limit()
    }

    /// A port reversal without its list of numbers.
    public struct PortReversalSummary: ResponseBody {
        public static let shape = Shape(Self())
        public let id = Member("id", .text)
        public let state = Member("state", .openChoice(PortReversalRecord.State.self))
        public let number = Member("number", nullable: .number, "Null if a whole port order is reversed.")
        public let order = Member("order", nullable: .text, "The port order that ported the numbers.")
        public let count = Member("count", .count, "How many numbers are returned.")
        public let gaining = Member("gaining", .ocn, "The port's gaining carrier, which gives the numbers back.")
        public let losing = Member("losing", .ocn, "The port's losing carrier, which gets them back.")
        public let portedAt = Member("portedAt", .time)
        public let cause = Member("cause", .openChoice(PortReversalRecord.Cause.self))
        public let requestedBy = Member("requestedBy", .openChoice(PortParty.self))
        public let requestedAt = Member("requestedAt", .time)
        public let respondBy = Member("respondBy", .time, "When an unanswered request expires.")
        public let answeredBy = Member("answeredBy", nullableChoice: PortParty.self)
        public let updatedAt = Member("updatedAt", .time)
        public let version = Member("version", .version)
    }

    public struct PortReversal: ResponseBody {
        public static let shape = Shape(Self())
        public let reversal = PortReversalSummary()
        public let numbers = Member("numbers", .list(.number), "The numbers that are returned.")
        public let skipped = Member("skipped", .list(.object(SkippedNumbers.self)), "The numbers that stay ported.")
        public let warnings = Member.warnings
    }

    /// Numbers of a port order that cannot be returned, for one reason.
    public struct SkippedNumbers: ResponseBody {
        public static let shape = Shape(Self())
        public let code = Member("code", .text, "The problem code that says why.")
        public let numbers = Member("numbers", .list(.number))
    }
}
