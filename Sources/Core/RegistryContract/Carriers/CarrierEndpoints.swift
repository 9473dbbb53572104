import Numbering

/// The endpoints for carriers (OCNs).
public struct CarrierEndpoints: EndpointGroup {
    public let list = Endpoint<Void, API.PageQuery, API.Page<API.Carrier>>(
        .get, "/v1/ocns", "List OCNs", access: .optional
    )
    /// Also updates a carrier that exists, unless the expected version is 0.
    public let create = Endpoint<Void, API.CarrierDraft, API.Carrier>(
        .post, "/v1/ocns", "Add an OCN", .versioned, statuses: [201], problems: [.number, .ocnUnknown],
        scope: .needs(.manageOCNs)
    )
    public let show = Endpoint<String, API.NoQuery, API.Carrier>(
        .get, "/v1/ocns/{ocn}", "Show an OCN", .returnsVersion, access: .optional
    )
    public let update = Endpoint<String, API.CarrierChange, API.Carrier>(
        .patch, "/v1/ocns/{ocn}", "Update an OCN", .versioned, problems: [.number, .ocnUnknown],
        scope: .depends(.setRouting, "to change only LRNs")
            .and(.manageAccounts, "for an OCN manager to change only `contacts` or `declinesSubscriberPorts`")
            .and(.manageOCNs, "for other changes")
    )
    public let history = API.HistoryEndpoint(
        .get, "/v1/ocns/{ocn}/history", "Show an OCN's history", scope: .needs(.readHistory)
    )
}
