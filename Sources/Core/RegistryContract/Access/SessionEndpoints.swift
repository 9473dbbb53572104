public struct SessionEndpoints: EndpointGroup {
    public let logIn = Endpoint<Void, API.LogIn, API.OpenedSession>(
        .post, "/v1/session", "Log in (the token is returned only once)", .hashesSecret, access: .ignored,
        statuses: [201],
        problems: ProblemSets.open + [
            .wrongCredentials, .passkeyNeeded, .identityProviderNeeded, .lockedOut, .rateLimited, .disabled, .number,
        ]
    )
    public let whoAmI = Endpoint<Void, API.NoQuery, API.WhoAmI>(
        .get, "/v1/session", "Show the current account and its role", .servedWhenBehind
    )
    public let logOut = Endpoint<Void, API.Unparsed, API.Unparsed>(
        .delete, "/v1/session", "Log out", statuses: [204], scope: .sessionOnly
    )
    public let changePassword = Endpoint<Void, API.PasswordChange, API.Told>(
        .post, "/v1/session/password", "Change your password", .hashesSecret,
        problems: [.wrongCredentials, .lockedOut, .rateLimited], scope: .sessionOnly
    )
    public let list = Endpoint<Void, API.PageQuery, API.Page<API.Session>>(
        .get, "/v1/sessions", "List your active sessions", scope: .sessionOnly
    )
    public let logOutEverywhere = Endpoint<Void, API.Unparsed, API.Unparsed>(
        .delete, "/v1/sessions", "Log out of all sessions", statuses: [204], scope: .sessionOnly
    )
    public let end = Endpoint<String, API.Unparsed, API.Unparsed>(
        .delete, "/v1/sessions/{id}", "End one of your sessions", statuses: [204], scope: .sessionOnly
    )
}
