import Numbering

public struct APIKeyEndpoints: EndpointGroup {
    public let list = Endpoint<Void, API.PageQuery, API.Page<API.APIKey>>(
        .get, "/v1/api-keys", "List API keys", scope: .needs(.manageAPIKeys)
    )
    public let create = Endpoint<Void, API.APIKeyDraft, API.APIKey>(
        .post, "/v1/api-keys", "Create an API key (the token is returned only once)", [.versioned, .returnsSecret],
        statuses: [201, 202], problems: [.ocnUnknown, .revoked, .proposalClosed], scope: .needs(.manageAPIKeys)
    )
    public let show = Endpoint<String, API.NoQuery, API.APIKey>(
        .get, "/v1/api-keys/{id}", "Show an API key", .returnsVersion, scope: .needs(.manageAPIKeys)
    )
    public let update = Endpoint<String, API.APIKeyChange, API.APIKey>(
        .patch, "/v1/api-keys/{id}", "Update an API key's name, scopes or expiration", .versioned,
        problems: [.approvalNeeded, .revoked, .ocnUnknown], scope: .needs(.manageAPIKeys)
    )
    public let revoke = Endpoint<String, API.Unparsed, API.APIKey>(
        .delete, "/v1/api-keys/{id}", "Revoke an API key and the keys that were created with it", .versioned,
        problems: [.approvalNeeded, .revoked], scope: .needs(.manageAPIKeys)
    )
    public let revokeOnly = Endpoint<String, API.Nothing, API.APIKey>(
        .post, "/v1/api-keys/{id}/revoke-only", "Revoke an API key and keep the keys that were created with it",
        .versioned, problems: [.approvalNeeded, .revoked], scope: .needs(.manageAPIKeys)
    )
    public let history = API.HistoryEndpoint(
        .get, "/v1/api-keys/{id}/history", "List an API key's history", scope: .needs(.manageAPIKeys, .readHistory)
    )
}
