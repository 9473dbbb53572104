import Numbering

/// Speaks OpenID Connect with the identity providers of carriers.
public protocol IdentityProviderAccess: Sendable {
    /// Why this node would never ask an address, as a rule that it breaks; `nil` as far as that is known.
    func problem(of issuer: WebAddress) -> String?

    /// Where a browser goes to log in.
    func address(for logIn: ProviderLogIn) async -> Result<String, ProviderProblem>

    /// Whom the provider has logged in, once all of its answer is checked.
    ///
    /// `code`: What the browser brought back.
    func identity(for code: String, _ logIn: ProviderLogIn) async -> Result<ProvidedIdentity, ProviderProblem>

    /// Returns a problem that would block all logins, as far as it can be detected without one, or `nil`.
    func check(_ logIn: ProviderLogIn) async -> ProviderProblem?
}

/// Where nobody can be asked.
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
