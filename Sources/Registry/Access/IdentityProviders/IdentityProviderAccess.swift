import Numbering

/// An OpenID Connect client for carriers' identity providers.
package protocol IdentityProviderAccess: Sendable {
    /// Returns the rule that prevents this node from contacting an issuer, or `nil` if no such rule is known to apply.
    func problem(of issuer: WebAddress) -> String?

    /// Returns the identity provider's URL that the browser is redirected to for login.
    func address(for logIn: ProviderLogIn) async -> Result<String, ProviderProblem>

    /// Validates the identity provider's response and returns the user. `code` is the authorization code from the
    /// browser.
    func identity(for code: String, _ logIn: ProviderLogIn) async -> Result<ProvidedIdentity, ProviderProblem>

    /// Returns a problem that would block all logins, or `nil` if no such problem can be detected without a login
    /// attempt.
    func check(_ logIn: ProviderLogIn) async -> ProviderProblem?
}

/// An implementation for a node that contacts no identity providers.
public struct NoIdentityProviders: IdentityProviderAccess {
    private static let problem = ProviderProblem("This node is not configured to use identity providers.")

    public init() {}

    package func problem(of issuer: WebAddress) -> String? { nil }

    package func address(for logIn: ProviderLogIn) async -> Result<String, ProviderProblem> { .failure(Self.problem) }

    package func identity(
        for code: String,
        _ logIn: ProviderLogIn
    ) async -> Result<ProvidedIdentity, ProviderProblem> {
        .failure(Self.problem)
    }

    package func check(_ logIn: ProviderLogIn) async -> ProviderProblem? { Self.problem }
}
