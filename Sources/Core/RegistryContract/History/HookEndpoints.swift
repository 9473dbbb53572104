import Numbering

/// The endpoints for webhooks, which deliver number events to a URL.
public struct HookEndpoints: EndpointGroup {
    public let list = Endpoint<Void, API.PageQuery, API.Page<API.Hook>>(
        .get, "/v1/hooks", "List webhooks", scope: .needs(.manageHooks)
    )
    public let create = Endpoint<Void, API.HookDraft, API.Hook>(
        .post, "/v1/hooks", "Create a webhook (the signing secret is returned only once)",
        [.returnsVersion, .returnsSecret], statuses: [201], scope: .needs(.manageHooks)
    )
    public let show = Endpoint<String, API.NoQuery, API.Hook>(
        .get, "/v1/hooks/{id}", "Show a webhook", .returnsVersion, scope: .needs(.manageHooks)
    )
    public let update = Endpoint<String, API.HookChange, API.Hook>(
        .patch, "/v1/hooks/{id}", "Update a webhook's URL or events, or pause or resume it", .versioned,
        scope: .needs(.manageHooks)
    )
    public let remove = Endpoint<String, API.Unparsed, API.Hook>(
        .delete, "/v1/hooks/{id}", "Remove a webhook", .versioned, scope: .needs(.manageHooks)
    )
    public let rotateSecret = Endpoint<String, API.Unparsed, API.Hook>(
        .post, "/v1/hooks/{id}/secret",
        "Rotate the signing secret (returned only once; the old one stays valid for 24 hours)",
        [.versioned, .returnsSecret, .preview], scope: .needs(.manageHooks)
    )
    public let deliveries = Endpoint<String, API.PageQuery, API.Page<API.HookDelivery>>(
        .get, "/v1/hooks/{id}/deliveries", "List a webhook's recent deliveries", scope: .needs(.manageHooks)
    )
    public let test = Endpoint<String, API.Unparsed, API.HookDelivery>(
        .post, "/v1/hooks/{id}/test", "Send a test event and return the result", scope: .needs(.manageHooks)
    )
    public let resend = Endpoint<(String, String), API.Unparsed, API.HookDelivery>(
        .post, "/v1/hooks/{id}/deliveries/{delivery}/resend", "Resend an event and return the result",
        scope: .needs(.manageHooks)
    )
}
