/// The endpoints for RDAP, which ignore unknown query parameters. Source: RFC 9082; RFC 7480, section 4.3.
public struct RDAPEndpoints: EndpointGroup {
    public let number = Endpoint<String, API.Unparsed, API.DirectoryObject>(
        .get, "/rdap/number/{number}", "Look up a number's carrier over RDAP",
        access: .optional, media: [mediaType], problems: [.number, .notAssigned, .rateLimited]
    )
    public let domain = Endpoint<String, API.Unparsed, API.DirectoryObject>(
        .get, "/rdap/domain/{name}", "Look up a number's carrier over RDAP by ENUM domain name",
        access: .optional, media: [mediaType], problems: [.number, .notAssigned, .rateLimited]
    )
    public let help = Endpoint<Void, API.Unparsed, API.DirectoryObject>(
        .get, "/rdap/help", "List the supported RDAP queries", access: .optional, media: [mediaType]
    )

    package static let mediaType: Media = "application/rdap+json"
}
