import Numbering

public struct AreaCodeEndpoints: EndpointGroup {
    public let list = Endpoint<Void, API.PageQuery, API.Page<API.AreaCodeDetails>>(
        .get, "/v1/area-codes", "List area codes", access: .optional
    )
    /// Also updates an area code that exists, unless the expected version is 0.
    public let create = Endpoint<Void, API.AreaCodeDraft, API.AreaCodeDetails>(
        .post, "/v1/area-codes", "Add an area code", .versioned, statuses: [201], problems: [.rule],
        scope: .needs(.manageAreaCodes)
    )
    public let show = Endpoint<String, API.NoQuery, API.AreaCodeDetails>(
        .get, "/v1/area-codes/{areaCode}", "Show an area code", .returnsVersion, access: .optional
    )
    public let update = Endpoint<String, API.AreaCodeChange, API.AreaCodeDetails>(
        .patch, "/v1/area-codes/{areaCode}", "Update an area code", .versioned, problems: [.rule],
        scope: .needs(.manageAreaCodes)
    )
    public let history = API.HistoryEndpoint(
        .get, "/v1/area-codes/{areaCode}/history", "List an area code's history", scope: .needs(.readHistory)
    )
}
