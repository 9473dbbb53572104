import Numbering

/// The endpoints for customers. The path parameter is the customer's ID or the carrier's own reference.
public struct CustomerEndpoints: EndpointGroup {
    public let list = Endpoint<Void, API.CustomerQuery, API.Page<API.Customer>>(
        .get, "/v1/customers", "List your customers, sorted by name", scope: .needs(.manageCustomers)
    )
    public let create = Endpoint<Void, API.CustomerDraft, API.Customer>(
        .post, "/v1/customers", "Add a customer", .versioned, statuses: [201], problems: [.number, .exists],
        scope: .needs(.manageCustomers)
    )
    public let show = Endpoint<String, API.NoQuery, API.Customer>(
        .get, "/v1/customers/{id}", "Show a customer", [.returnsVersion, .readsQuorum], scope: .needs(.manageCustomers)
    )
    public let update = Endpoint<String, API.CustomerChange, API.Customer>(
        .patch, "/v1/customers/{id}", "Update a customer", .versioned, problems: [.number],
        scope: .needs(.manageCustomers)
    )
    public let remove = Endpoint<String, API.Unparsed, API.Customer>(
        .delete, "/v1/customers/{id}", "Remove a customer that has no numbers, and close its accounts", .versioned,
        problems: [.hasNumbers], scope: .needs(.manageCustomers)
    )
    public let history = API.HistoryEndpoint(
        .get, "/v1/customers/{id}/history", "List a customer's history", scope: .needs(.manageCustomers)
    )
    public let createPIN = Endpoint<String, API.CustomerPINRequest, API.CustomerPIN>(
        .post, "/v1/customers/{id}/pin", "Get one porting PIN for all or some of a customer's numbers",
        [.returnsSecret, .bulk, .preview], statuses: [201], problems: [.number, .notHolder],
        scope: .needs(.setCustomerPIN).and(.listHoldings, "without `numbers`")
    )
    public let ports = Endpoint<String, API.NoQuery, API.CustomerPorts>(
        .get, "/v1/customers/{id}/ports", "List the pending ports of your numbers, as a customer",
        [.bulk, .needsCurrentCopy],
        scope: .sessionOnly
    )
    public let stopPorts = Endpoint<String, API.CustomerPortStop, API.CustomerActionReport>(
        .post, "/v1/customers/{id}/ports/stop", "Stop one or all pending ports of your numbers, as a customer",
        [.bulk, .dryRun, .preview], scope: .sessionOnly
    )
    public let lock = Endpoint<String, API.Nothing, API.CustomerActionReport>(
        .post, "/v1/customers/{id}/lock",
        "Lock all your numbers, stop their ports and revoke their PINs, as a customer",
        [.bulk, .dryRun, .preview], scope: .sessionOnly
    )
    public let unlock = Endpoint<String, API.Nothing, API.CustomerActionReport>(
        .post, "/v1/customers/{id}/unlock", "Lift your port lock from all your numbers, as a customer",
        [.bulk, .dryRun, .preview], scope: .sessionOnly
    )
}
