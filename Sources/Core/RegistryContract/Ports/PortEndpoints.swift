import Numbering

/// The endpoints that start and list ports, and those for PINs.
public struct PortEndpoints: EndpointGroup {
    public let pin = PINEndpoints()

    public let check = Endpoint<String, API.PortabilityQuery, API.Portability>(
        .get, "/v1/numbers/{number}/portability", "Check whether a number is portable", problems: [.number, .rule],
        scope: .needs(.showNumber)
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
    public let byNumber = PortStepEndpoints(isByNumber: true)
    public let byID = PortStepEndpoints(isByNumber: false)
    public let queue = Endpoint<Void, API.PortQueueQuery, API.PortQueuePage>(
        .get, "/v1/port-queue", "List all port-ins and port-outs, with what needs you first",
        .needsCurrentCopy,
        scope: .needs(.listPorts)
    )
    public let portIn = Endpoint<Void, API.PortInRequest, API.PortInReport>(
        .post, "/v1/port-ins", "Port any numbers, with one port for each losing carrier", .bulk,
        statuses: [200, 201], problems: [.number, .rule, .ocnUnknown, .ocnInactive],
        scope: .needs(.requestPort).and(.manageCustomers, "with `addCustomer`")
    )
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
