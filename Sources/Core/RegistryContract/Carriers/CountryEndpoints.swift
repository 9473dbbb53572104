import Numbering

/// The endpoints for numbering plans. A country is named by its letters or its calling code, such as GB or 44.
public struct CountryEndpoints: EndpointGroup {
    public let list = Endpoint<Void, API.PageQuery, API.Page<API.Country>>(
        .get, "/v1/countries", "List the countries that have a numbering plan", access: .optional
    )
    /// Also replaces a plan that exists, unless the expected version is 0.
    public let create = Endpoint<Void, API.CountryDraft, API.Country>(
        .post, "/v1/countries", "Add or replace a country's numbering plan", .versioned, statuses: [201],
        scope: .needs(.managePolicy)
    )
    public let show = Endpoint<String, API.NoQuery, API.Country>(
        .get, "/v1/countries/{country}", "Show a country's numbering plan", .returnsVersion, access: .optional
    )
    public let history = API.HistoryEndpoint(
        .get, "/v1/countries/{country}/history", "List a numbering plan's history", scope: .needs(.readHistory)
    )
}
