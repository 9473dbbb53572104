import Numbering

/// The endpoints for ports of single numbers, and PINs.
public struct PortEndpoints: EndpointGroup {
    public let pin = PINEndpoints()

    public let check = Endpoint<String, API.PortabilityQuery, API.Portability>(
        .get, "/v1/numbers/{number}/portability", "Check whether a number is portable", problems: [.number, .rule],
        scope: .needs(.showNumber)
    )
    public let show = Endpoint<String, API.Unparsed, API.PortStatus>(
        .get, "/v1/numbers/{number}/port", "Show a number's port", [.returnsVersion, .readsQuorum],
        problems: [.number, .rule, .notAssigned, .notHolder], scope: .needs(.showNumber)
    )
    /// This endpoint has no dry run, because a dry run would check the PIN without counting the attempt.
    public let create = Endpoint<String, API.PortRequest, API.PortStatus>(
        .post, "/v1/numbers/{number}/port", "Port a number to another carrier", [.versioned, .returnsSecret],
        statuses: [200, 202], problems: ProblemSets.portRequest, scope: .needs(.requestPort)
    )
    public let handOver = Endpoint<String, API.HandOver, API.PortStatus>(
        .post, "/v1/numbers/{number}/port/hand-over", "Hand a number over to another carrier", .versioned,
        problems: ProblemSets.portRequest, scope: .needs(.handOverNumber)
    )
    public let approve: Step<API.PortApproval> = step(
        "approve", "Approve a port (losing carrier)", scope: .needs(.approvePort)
    )
    public let reject: Step<API.PortRejection> = step(
        "reject", "Reject a port (losing carrier)", scope: .needs(.rejectPort)
    )
    public let dispute: Step<API.PortDispute> = step("dispute", "Place a port in conflict", scope: .needs(.disputePort))
    public let cancel: Step<API.Nothing> = step(
        "cancel", "Cancel a port, or stop it as the number's owner or carrier", scope: .needs(.cancelPort)
    )
    public let restore: Step<API.Nothing> = step("restore", "Restore a canceled port", scope: .needs(.restorePort))
    public let resubmit: Step<API.PortResubmission> = step(
        "resubmit", "Resubmit a port after a rejection or conflict", scope: .needs(.resubmitPort)
    )
    public let remark: Step<API.PortRemarkDraft> = step("remark", "Add a remark to a port", scope: .eitherCarrier)
    public let correct: Step<API.PortCorrection> = step(
        "correct", "Correct a port's details before it is approved (gaining carrier)", scope: .needs(.requestPort)
    )
    public let reschedule: Step<API.PortDueDate> = step("move", "Reschedule a port", scope: .eitherCarrier)
    public let portNow: Step<API.Nothing> = step(
        "now", "Port an approved number now, on its due day (gaining carrier)", scope: .needs(.requestPort)
    )
    public let setRouting: Step<API.PortRoutingDraft> = step(
        "routing", "Change a pending port's routing", scope: .needs(.requestPort)
    )
    public let queue = Endpoint<Void, API.PortQueueQuery, API.PortQueuePage>(
        .get, "/v1/port-queue", "List port-ins, port-outs and orders together, with what needs you first",
        .needsCurrentCopy,
        scope: .needs(.listPorts)
    )
    public let list = Endpoint<Void, API.PortQuery, API.Page<API.Number>>(
        .get, "/v1/ports", "List a carrier's ports", .needsCurrentCopy, scope: .needs(.listPorts)
    )
    public let portIn = Endpoint<Void, API.PortInRequest, API.PortInReport>(
        .post, "/v1/port-ins", "Port any numbers, with one port or order for each losing carrier", .bulk,
        statuses: [200, 201], problems: [.number, .rule, .ocnUnknown, .ocnInactive],
        scope: .needs(.requestPort).and(.manageCustomers, "with `addCustomer`")
    )
    public let createMany = Endpoint<Void, API.PortBatch, API.PortReport>(
        .post, "/v1/ports", "Port several numbers", problems: [.number, .rule, .ocnUnknown], scope: .needs(.requestPort)
    )

    /// An endpoint that changes a number's port.
    public typealias Step<Input: APIShape> = Endpoint<String, Input, API.PortStatus>

    private static func step<Input>(_ verb: String, _ summary: String, scope: ScopeRule) -> Step<Input> {
        Endpoint(
            .post, "/v1/numbers/{number}/port/" + verb, summary, .versioned, statuses: [200, 202],
            problems: [.number, .rule, .notAssigned, .notHolder, .portState, .portTooEarly, .portTooLate], scope: scope
        )
    }
}

/// The endpoints for a number's porting PIN.
public struct PINEndpoints: EndpointGroup {
    /// The path of a PIN is also the path of a number's field, so a read needs an answer.
    package let read = Endpoint<String, API.NumberFieldQuery, API.Unparsed>(
        .get, "/v1/numbers/{number}/pin", "Always refused: a PIN cannot be read",
        access: .optional, media: ["text/plain"], problems: [.number, .rule, .notAssigned]
    )
    public let status = Endpoint<String, API.Unparsed, API.PINStatus>(
        .get, "/v1/numbers/{number}/pin/status", "Show the status of a number's porting PIN",
        problems: [.number, .rule, .notAssigned, .notHolder], scope: .needs(.setPIN)
    )
    public let create = Endpoint<String, API.PINRequest, API.PIN>(
        .post, "/v1/numbers/{number}/pin", "Generate or set a porting PIN", [.takesVersion, .returnsSecret, .preview],
        statuses: [201], problems: [.number, .rule, .notAssigned, .notHolder, .aging, .state, .portLock, .portPending],
        scope: .needs(.setPIN)
    )
    public let remove = Endpoint<String, API.Nothing, API.Number>(
        .delete, "/v1/numbers/{number}/pin", "Clear a porting PIN", .versioned,
        problems: [.number, .rule, .notAssigned, .notHolder], scope: .needs(.clearPIN)
    )
}
