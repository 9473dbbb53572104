import Numbering

/// The endpoints for carriers' identity providers.
public struct IdentityProviderEndpoints: EndpointGroup {
    public let show = Endpoint<String, API.NoQuery, API.IdentityProvider>(
        .get, "/v1/ocns/{ocn}/identity-provider", "Show a carrier's identity provider", .returnsVersion,
        scope: .needs(.manageIdentityProvider)
    )
    public let update = Endpoint<String, API.IdentityProviderChange, API.IdentityProvider>(
        .patch, "/v1/ocns/{ocn}/identity-provider", "Set or update a carrier's identity provider", .versioned,
        problems: [.approvalNeeded, .ocnUnknown],
        scope: .needs(.manageIdentityProvider)
            .and(.assignMailDomains, "to set `mailDomains`, or to require a provider that you have not used")
            .grantingRole
    )
    public let remove = Endpoint<String, API.Unparsed, API.IdentityProvider>(
        .delete, "/v1/ocns/{ocn}/identity-provider",
        "Remove a carrier's identity provider and end the sessions created through it", .versioned,
        problems: [.approvalNeeded], scope: .needs(.manageIdentityProvider)
    )
    public let test = Endpoint<String, API.Nothing, API.IdentityProviderTest>(
        .post, "/v1/ocns/{ocn}/identity-provider/test", "Test the configuration of a carrier's identity provider",
        scope: .needs(.manageIdentityProvider)
    )
    public let history = API.HistoryEndpoint(
        .get, "/v1/ocns/{ocn}/identity-provider/history", "List the history of a carrier's identity provider",
        scope: .needs(.readHistory)
    )
}
