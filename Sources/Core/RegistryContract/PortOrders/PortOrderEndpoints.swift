import Numbering

public struct PortOrderEndpoints: EndpointGroup {
    public let place = Endpoint<Void, API.PortOrderRequest, API.PortOrderStatus>(
        .post, "/v1/port-orders", "Place a port order for numbers with a single due date", .bulk,
        statuses: [200, 201], problems: [.number, .rule, .ocnUnknown, .ocnInactive, .exists, .wrongPIN],
        scope: .needs(.requestPort)
    )
    public let list = Endpoint<Void, API.PortOrderQuery, API.Page<API.PortOrderSummary>>(
        .get, "/v1/port-orders", "List a carrier's port orders", .needsCurrentCopy, scope: .needs(.listPorts)
    )
    public let show = Endpoint<String, API.Unparsed, API.PortOrderStatus>(
        .get, "/v1/port-orders/{id}", "Show a port order with all its numbers", [.returnsVersion, .readsQuorum],
        scope: .needs(.listPorts)
    )
    public let approve: Step<API.PortOrderStep> = step(
        "approve", "Approve numbers in a port order (losing carrier)", scope: .needs(.approvePort)
    )
    public let reject: Step<API.PortOrderRejection> = step(
        "reject", "Reject numbers in a port order (losing carrier)", scope: .needs(.rejectPort)
    )
    public let cancel: Step<API.PortOrderStep> = step(
        "cancel", "Cancel numbers in a port order, or stop their port as the losing carrier", scope: .needs(.cancelPort)
    )
    public let reschedule: Step<API.PortOrderDueDate> = step("move", "Reschedule a port order", scope: .eitherCarrier)
    public let remark: Step<API.PortRemarkDraft> = step("remark", "Add a remark to a port order", scope: .eitherCarrier)
    public let correct: Step<API.PortCorrection> = step(
        "correct", "Correct a port order's details before any approval (gaining carrier)", scope: .needs(.requestPort)
    )
    public let portNow: Step<API.Nothing> = step(
        "now", "Port an approved order in a minute, on its due day (gaining carrier)", scope: .needs(.requestPort)
    )
    public let setRouting: Step<API.PortOrderRoutingDraft> = step(
        "routing", "Change a port order's routing", scope: .needs(.requestPort)
    )

    /// An endpoint that changes a port order.
    public typealias Step<Input: APIShape> = Endpoint<String, Input, API.PortOrderStatus>

    private static func step<Input>(_ verb: String, _ summary: String, scope: ScopeRule) -> Step<Input> {
        Endpoint(
            .post, "/v1/port-orders/{id}/" + verb, summary, [.versioned, .bulk],
            problems: [.number, .notHolder, .portState, .portTooEarly, .portTooLate], scope: scope
        )
    }
}
