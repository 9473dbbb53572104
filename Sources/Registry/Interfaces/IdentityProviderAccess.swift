import Numbering

/// Speaks OpenID Connect with the identity providers of carriers.
public protocol IdentityProviderAccess: Sendable {
    /// Returns the rule that prevents this node from contacting an issuer, or `nil` if none is known.
    func problem(of issuer: WebAddress) -> String?

    /// Where a browser goes to log in.
    func address(for logIn: ProviderLogIn) async -> Result<String, ProviderProblem>

    /// Validates the provider's response and returns the user. `code` is the authorization code from the browser.
    func identity(for code: String, _ logIn: ProviderLogIn) async -> Result<ProvidedIdentity, ProviderProblem>

    /// Returns a problem that would block all logins, as far as it can be detected without one, or `nil`.
    func check(_ logIn: ProviderLogIn) async -> ProviderProblem?
}

/// An implementation for a node that contacts no identity providers.
public struct NoIdentityProviders: IdentityProviderAccess {
    private static let problem = ProviderProblem("This node is not configured to use identity providers.")

    public init() {}

    public func problem(of issuer: WebAddress) -> String? { nil }

    public func address(for logIn: ProviderLogIn) async -> Result<String, ProviderProblem> { .failure(Self.problem) }

    public func identity(
        for code: String,
        _ logIn: ProviderLogIn
    ) async -> Result<ProvidedIdentity, ProviderProblem> {
        .failure(Self.problem)
    }

    public func check(_ logIn: ProviderLogIn) async -> ProviderProblem? { Self.problem }
}
