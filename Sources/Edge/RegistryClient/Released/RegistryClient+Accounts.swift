import Formats
import Numbering
import RegistryContract

/// The name that a user logs in with.
@nonexhaustive(warn)
public enum LogInName: Sendable {
    /// An email address.
    case account(String)
    case number(String)
}

/// Accounts, passwords and sessions.
@available(*, deprecated, message: "Use the typed methods under `client.v1`.")
extension RegistryClient {
    /// Creates an account.
    ///
    /// - Parameters:
    ///   - mail: The user's email address.
    ///   - name: The user's name.
    ///   - role: `carrier`, `ocnManager`, `systemAdministrator`, `customer` or `auditor`.
    ///   - ocn: The carrier. Use `nil` for the caller's own carrier or for a system administrator account.
    ///   - customer: The user's customer, for the `customer` role.
    ///   - id: The idempotency key, or `nil` to generate one.
    /// - Returns: The new account.
    /// - Throws: `ClientError` if the request fails.
    public func makeAccount(
        _ mail: String,
        name: String,
        role: String = "carrier",
        ocn: String? = nil,
        customer: String? = nil,
        id: RequestID? = nil
    ) async throws(ClientError) -> JSONValue {
        let request = v1.accounts.create.request((), id: id) {
            $0[text: \.mail] = mail
            $0.fields.name = name
            $0.fields[text: \.role] = role
            $0.fields[text: \.ocn] = ocn
            $0.fields[text: \.customer] = customer
        }
        return try await value(request)
    }

    public func account(_ mail: String) async throws(ClientError) -> JSONValue {
        try await value(v1.accounts.show.request(mail))
    }

    /// Disables an account, or enables it again.
    public func setAccount(_ mail: String, isDisabled: Bool, id: RequestID? = nil) async throws(ClientError)
        -> JSONValue
    {
        try await value((isDisabled ? v1.accounts.disable : v1.accounts.enable).request(mail, id: id))
    }

    /// Sends a user a code for setting a password. If message delivery is not configured, the response includes the
    /// code in `code`, and the caller must give it to the user.
    public func invite(_ name: LogInName, id: RequestID? = nil) async throws(ClientError) -> JSONValue {
        switch name {
        case .account(let mail): try await value(v1.accounts.invite.request(mail, id: id))
        case .number(let number): try await value(v1.accounts.inviteSubscriber.request(number, id: id))
        }
    }

    /// Sends a password reset code. For a subscriber, `contact` selects a verified contact (`mail` or `telephone`), and
    /// `nil` sends the code to the number itself.
    public func requestReset(of name: LogInName, to contact: String? = nil) async throws(ClientError) {
        try await reset(name, Model { $0[text: \.to] = contact })
    }

    /// Sets a password using an invitation or reset code.
    public func setPassword(of name: LogInName, code: String, to password: String) async throws(ClientError) {
        var body = Model<API.SubscriberReset>()
        body.reset.code = code
        body.reset.password = password
        try await reset(name, body)
    }

    private func reset(_ name: LogInName, _ body: Model<API.SubscriberReset>) async throws(ClientError) {
        switch name {
        // The whole body is sent, so that the node rejects a contact for an account.
        case .account(let mail):
            _ = try await value(v1.accounts.reset.request(mail) { $0 = Model(unchecked: body.json) })
        case .number(let number): _ = try await value(v1.accounts.resetSubscriber.request(number) { $0 = body })
        }
    }

    /// Removes a user's lost passkeys and ends their sessions.
    public func removePasskeys(of mail: String, id: RequestID? = nil) async throws(ClientError) -> JSONValue {
        try await value(v1.accounts.removePasskeys.request(mail, id: id))
    }

    /// Unlinks an account from its single sign-on identity and ends its sessions.
    public func forgetIdentity(of mail: String, id: RequestID? = nil) async throws(ClientError) -> JSONValue {
        try await value(v1.accounts.forgetIdentity.request(mail, id: id))
    }

    /// Changes the current user's password.
    public func changePassword(from present: String, to password: String) async throws(ClientError) {
        let request = v1.sessions.changePassword.request(()) {
            $0.currentPassword = present
            $0.password = password
        }
        _ = try await value(request)
    }

    /// Logs in and returns the session token and the rest of the response.
    public func logIn(_ name: LogInName, password: String) async throws(ClientError) -> (token: APIKey, who: JSONValue)
    {
        try await openSession {
            switch name {
            case .account(let mail): $0[text: \.mail] = mail
            case .number(let number): $0.number = number
            }
            $0.password = password
        }
    }

    /// Logs in with a code from the browser flow and its PKCE verifier.
    public func logIn(code: String, verifier: String) async throws(ClientError) -> (token: APIKey, who: JSONValue) {
        try await openSession {
            $0.code = code
            $0.verifier = verifier
        }
    }

    private func openSession(
        _ fill: (inout Model<API.LogIn>) -> Void
    ) async throws(ClientError) -> (token: APIKey, who: JSONValue) {
        let made = try await value(v1.sessions.logIn.request((), fill))
        guard let token = made["token"]?.text.flatMap({ APIKey($0) }) else {
            throw .notUnderstood(node: configuration.nodes[0], what: "the session token is missing")
        }
        return (token, .object((made.members ?? []).filter { $0.name != "token" }))
    }

    /// Ends the current session.
    public func logOut() async throws(ClientError) {
        _ = try await v1.sessions.logOut()
    }

    /// Ends all of the current user's sessions.
    public func logOutEverywhere() async throws(ClientError) {
        _ = try await v1.sessions.logOutEverywhere()
    }

    /// Returns the identity and role of the client's token.
    public func whoAmI() async throws(ClientError) -> JSONValue {
        try await value(v1.sessions.whoAmI.request(()))
    }
}
