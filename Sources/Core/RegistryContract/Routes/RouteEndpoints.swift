import Numbering

/// The endpoints for call routing. They answer from one node's local data.
public struct RouteEndpoints: EndpointGroup {
    public let show = Endpoint<String, API.NoQuery, API.NumberRoute>(
        .get, "/v1/numbers/{number}/route", "Look up a number's route", .routesCalls, access: .optional,
        problems: [.number],
        scope: .needs(.showNumber)
    )
    public let lookUp = Endpoint<Void, API.RouteList, API.NumberRoutes>(
        .post, "/v1/routes", "Look up routes in bulk", .routesCalls, problems: [.number],
        scope: .needs(.showNumber)
    )
    public let feed = Endpoint<Void, API.RouteFeedQuery, API.Unparsed>(
        .get, "/v1/routes/feed", "Read a page of the route feed, which route servers follow", .servedWhenBehind,
        media: ["application/octet-stream"], scope: .needs(.readRoutes)
    )
    public let yeti = Endpoint<Void, API.YetiQuery, API.LocationRoutingNumber>(
        .get, "/api/2.2/lrn", "Look up a number's LRN in the format of Yeti's resolver", .routesCalls,
        access: .optional,
        problems: [.number, .notAssigned], scope: .needs(.showNumber)
    )
}
