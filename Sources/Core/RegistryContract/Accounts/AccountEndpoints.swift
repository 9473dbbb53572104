/// The endpoints for accounts, and for the passwords of accounts and subscribers.
public struct AccountEndpoints: EndpointGroup {
    public let list = Endpoint<Void, API.AccountQuery, API.Page<API.Account>>(.get, "/v1/accounts", "List accounts")
    public let create = Endpoint<Void, API.AccountDraft, API.Account>(
        .post, "/v1/accounts", "Create an account", .versioned, statuses: [201],
        problems: [.approvalNeeded, .exists, .ocnUnknown]
    )
    public let show = Endpoint<String, API.NoQuery, API.Account>(
        .get, "/v1/accounts/{mail}", "Show an account", .returnsVersion
    )
    public let update = Endpoint<String, API.AccountChange, API.Account>(
        .patch, "/v1/accounts/{mail}", "Update an account", .versioned, problems: [.approvalNeeded, .ocnUnknown]
    )
    public let history = API.HistoryEndpoint(.get, "/v1/accounts/{mail}/history", "Show an account's history")
    public let disable = Endpoint<String, API.Nothing, API.Account>(
        .post, "/v1/accounts/{mail}/disable", "Disable an account and end its sessions", .versioned,
        problems: [.approvalNeeded]
    )
    public let enable = Endpoint<String, API.Nothing, API.Account>(
        .post, "/v1/accounts/{mail}/enable", "Enable an account", .versioned,
        problems: [.approvalNeeded]
    )
    public let removePasskeys = Endpoint<String, API.Unparsed, API.Account>(
        .delete, "/v1/accounts/{mail}/passkeys", "Remove an account's lost passkeys and end its sessions", .versioned,
        problems: [.approvalNeeded]
    )
    public let forgetIdentity = Endpoint<String, API.Unparsed, API.Account>(
        .delete, "/v1/accounts/{mail}/identity",
        "Unlink an account from its identity provider user and end its sessions", .versioned,
        problems: [.approvalNeeded]
    )
    public let invite = Endpoint<String, API.Nothing, API.IssuedCode>(
        .post, "/v1/accounts/{mail}/invite", "Send a code for setting a password",
        [.takesVersion, .returnsSecret], statuses: [201], problems: ProblemSets.code
    )
    public let reset = Endpoint<String, API.PasswordReset, API.Told>(
        .post, "/v1/accounts/{mail}/reset", "Request a password reset code, or use one to set a password",
        access: .ignored, statuses: [200, 202], problems: ProblemSets.code + ProblemSets.open + [.forbidden]
    )
    public let inviteSubscriber = Endpoint<String, API.Nothing, API.IssuedCode>(
        .post, "/v1/numbers/{number}/invite", "Send the subscriber a code for setting a password",
        [.takesVersion, .returnsSecret], statuses: [201],
        problems: ProblemSets.code + [.number, .notAssigned, .notHolder, .state, .portPending]
    )
    public let resetSubscriber = Endpoint<String, API.SubscriberReset, API.Told>(
        .post, "/v1/numbers/{number}/reset",
        "Request a subscriber's password reset code, or use it to set a new password",
        access: .ignored, statuses: [200, 202], problems: ProblemSets.code + ProblemSets.open + [.number, .forbidden]
    )
}
