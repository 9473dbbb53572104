import Numbering

/// The endpoints for accounts, and for the passwords of accounts and subscribers.
public struct AccountEndpoints: EndpointGroup {
    public let list = Endpoint<Void, API.AccountQuery, API.Page<API.Account>>(
        .get, "/v1/accounts", "List accounts", scope: accountScope
    )
    public let create = Endpoint<Void, API.AccountDraft, API.Account>(
        .post, "/v1/accounts", "Create an account", .versioned, statuses: [201],
        problems: [.approvalNeeded, .exists, .ocnUnknown], scope: accountScope.grantingRole
    )
    public let show = Endpoint<String, API.NoQuery, API.Account>(
        .get, "/v1/accounts/{mail}", "Show an account", .returnsVersion, scope: accountScope
    )
    public let update = Endpoint<String, API.AccountChange, API.Account>(
        .patch, "/v1/accounts/{mail}", "Update an account", .versioned, problems: [.approvalNeeded, .ocnUnknown],
        scope: accountScope.grantingRole
    )
    public let history = API.HistoryEndpoint(
        .get, "/v1/accounts/{mail}/history", "Show an account's history", scope: accountScope.andAlways(.readHistory)
    )
    public let disable = Endpoint<String, API.Nothing, API.Account>(
        .post, "/v1/accounts/{mail}/disable", "Disable an account and end its sessions", .versioned,
        problems: [.approvalNeeded], scope: accountScope
    )
    public let enable = Endpoint<String, API.Nothing, API.Account>(
        .post, "/v1/accounts/{mail}/enable", "Enable an account", .versioned,
        problems: [.approvalNeeded], scope: accountScope.grantingRole
    )
    public let removePasskeys = Endpoint<String, API.Unparsed, API.Account>(
        .delete, "/v1/accounts/{mail}/passkeys", "Remove an account's lost passkeys and end its sessions", .versioned,
        problems: [.approvalNeeded], scope: .needs(.manageAccounts).and(.inviteCustomer, "for a customer's users")
    )
    public let forgetIdentity = Endpoint<String, API.Unparsed, API.Account>(
        .delete, "/v1/accounts/{mail}/identity",
        "Unlink an account from its identity provider user and end its sessions", .versioned,
        problems: [.approvalNeeded], scope: accountScope
    )
    public let invite = Endpoint<String, API.Nothing, API.IssuedCode>(
        .post, "/v1/accounts/{mail}/invite", "Send a code for setting a password",
        [.takesVersion, .returnsSecret, .hashesSecret], statuses: [201], problems: ProblemSets.code,
        scope: accountScope
    )
    public let reset = Endpoint<String, API.PasswordReset, API.Told>(
        .post, "/v1/accounts/{mail}/reset", "Request a password reset code, or use one to set a password",
        .hashesSecret,
        access: .ignored, statuses: [200, 202], problems: ProblemSets.code + ProblemSets.open + [.forbidden]
    )
    public let inviteSubscriber = Endpoint<String, API.Nothing, API.IssuedCode>(
        .post, "/v1/numbers/{number}/invite", "Send the subscriber a code for setting a password",
        [.takesVersion, .returnsSecret, .hashesSecret], statuses: [201],
        problems: ProblemSets.code + [.number, .notAssigned, .notHolder, .state, .portPending],
        scope: .needs(.inviteSubscriber)
    )
    public let resetSubscriber = Endpoint<String, API.SubscriberReset, API.Told>(
        .post, "/v1/numbers/{number}/reset",
        "Request a subscriber's password reset code, or use it to set a new password", .hashesSecret,
        access: .ignored, statuses: [200, 202], problems: ProblemSets.code + ProblemSets.open + [.number, .forbidden]
    )

    private static let accountScope: ScopeRule = .depends(.manageAccounts, "for staff")
        .and(.inviteCustomer, "for a customer's users")
}
