import Numbering

/// The fields that administrators and carriers add to numbers.
public struct FieldEndpoints: EndpointGroup {
    public let list = Endpoint<Void, API.PageQuery, API.Page<API.Field>>(
        .get, "/v1/fields", "List the custom fields that you can use",
        scope: .needsAny(.showNumber, .listHoldings, .updateNumber, .importNumbers, .takeOverNumber, .managePolicy)
    )
    public let create = Endpoint<Void, API.FieldDraft, API.Field>(
        .post, "/v1/fields", "Add a custom field for your carrier or, as an administrator, for the whole registry",
        .versioned, statuses: [201], scope: changeScope
    )
    public let update = Endpoint<String, API.FieldUpdate, API.Field>(
        .patch, "/v1/fields/{name}", "Change a custom field's choices or description", .versioned, scope: changeScope
    )
    public let remove = Endpoint<String, API.Unparsed, API.Field>(
        .delete, "/v1/fields/{name}", "Remove a custom field, whose values stay until they are cleared", .versioned,
        scope: changeScope
    )

    private static let changeScope: ScopeRule = .depends(.updateNumber, "as a carrier")
        .and(.managePolicy, "as a system administrator")
}
