import Numbering

/// The endpoints for searching for available numbers and places.
public struct SearchEndpoints: EndpointGroup {
    public let available = Endpoint<Void, API.AvailableNumberQuery, API.Page<API.FreeNumber>>(
        .get, "/v1/available", "Search for available numbers", access: .optional, scope: .needs(.findNumbers)
    )
    public let places = Endpoint<Void, API.PlaceQuery, API.PlaceList>(
        .get, "/v1/places", "Find places by postal code, name or coordinates",
        access: .optional, problems: [.noSuchResource]
    )
}
