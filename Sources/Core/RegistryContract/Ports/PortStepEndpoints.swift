import Numbering

/// The steps of a port. They are the same at both of its addresses: a number's port, and a port's ID.
public struct PortStepEndpoints: EndpointGroup {
    public typealias Step<Input: APIShape> = Endpoint<String, Input, API.PortStatus>

    public let show: Endpoint<String, API.Unparsed, API.PortStatus>
    public let approve: Step<API.PortApproval>
    public let reject: Step<API.PortObjection>
    public let dispute: Step<API.PortObjection>
    public let cancel: Step<API.PortSelection>
    public let resubmit: Step<API.PortResubmission>
    public let remark: Step<API.PortRemarkDraft>
    public let correct: Step<API.PortCorrection>
    public let reschedule: Step<API.PortDueDate>
    public let portNow: Step<API.Nothing>
    public let setRouting: Step<API.PortRerouting>

    init(isByNumber: Bool) {
        let root: String = isByNumber ? "/v1/numbers/{number}/port" : "/v1/port-orders/{id}"
        let port: String = isByNumber ? "a number's port" : "a port by its ID"
        let missing: [ProblemCode] = isByNumber ? [.number, .rule, .notAssigned, .notHolder] : []
        func step<Input>(_ verb: String, _ summary: String, _ scope: ScopeRule) -> Step<Input> {
            Endpoint(
                .post, root + "/" + verb, summary, isByNumber ? .versioned : [.versioned, .bulk],
                statuses: isByNumber ? [200, 202] : [200],
                problems: (isByNumber ? missing : [.number, .rule, .notHolder]) + [
                    .portState, .portTooEarly, .portTooLate,
                ], scope: scope
            )
        }
        show = Endpoint(
            .get, root, "Show \(port)", [.returnsVersion, .readsQuorum], problems: missing,
            scope: .needs(isByNumber ? .showNumber : .listPorts)
        )
        approve = step("approve", "Approve \(port) (losing carrier)", .needs(.approvePort))
        reject = step("reject", "Reject \(port) (losing carrier)", .needs(.rejectPort))
        dispute = step("dispute", "Dispute \(port), which pauses it (losing carrier)", .needs(.disputePort))
        cancel = step("cancel", "Cancel \(port), or stop it as the owner or losing carrier", .needs(.cancelPort))
        resubmit = step("resubmit", "Resubmit \(port) after it was disputed or has ended", .needs(.resubmitPort))
        remark = step("remark", "Add a remark to \(port)", .eitherCarrier)
        correct = step("correct", "Correct \(port) before any approval (gaining carrier)", .needs(.requestPort))
        reschedule = step("move", "Reschedule \(port)", .eitherCarrier)
        portNow = step("now", "Start \(port) now, on its due day (gaining carrier)", .needs(.requestPort))
        setRouting = step("routing", "Change the routing of \(port)", .needs(.requestPort))
    }
}
