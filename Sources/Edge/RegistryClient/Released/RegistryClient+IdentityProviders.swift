import Formats
import Numbering
import RegistryContract

/// Changes to a carrier's identity provider. A `nil` field is left unchanged.
public struct IdentityProviderChange: Sendable {
    public var issuer: String?
    public var clientID: String?
    /// The OpenID Connect client secret. Use an empty string if the client has no secret.
    public var clientSecret: String?
    /// The carrier's email domains, which only system administrators can set.
    public var mailDomains: [String]?
    public var isRequired: Bool?

    public init(
        issuer: String? = nil,
        clientID: String? = nil,
        clientSecret: String? = nil,
        mailDomains: [String]? = nil,
        isRequired: Bool? = nil
    ) {
        self.issuer = issuer
        self.clientID = clientID
        self.clientSecret = clientSecret
        self.mailDomains = mailDomains
        self.isRequired = isRequired
    }
}

/// Single sign-on for carriers' users.
@available(*, deprecated, message: "Use the typed methods under `client.v1`.")
extension RegistryClient {
    public func identityProvider(of ocn: String) async throws(ClientError) -> JSONValue {
        try await value(v1.identityProviders.show.request(ocn))
    }

    public func setIdentityProvider(
        of ocn: String,
        _ change: IdentityProviderChange,
        version: Int? = nil,
        id: RequestID? = nil
    ) async throws(ClientError) -> JSONValue {
        let request = v1.identityProviders.update.request(ocn, version: version, id: id) {
            $0.issuer = change.issuer
            $0.clientID = change.clientID
            $0[text: \.clientSecret] = change.clientSecret
            $0.mailDomains = change.mailDomains
            $0.isRequired = change.isRequired
        }
        return try await value(request)
    }

    /// Removes a carrier's identity provider and ends the sessions that were created through it. The carrier keeps its
    /// email domains.
    public func removeIdentityProvider(of ocn: String, id: RequestID? = nil) async throws(ClientError) -> JSONValue {
        try await value(v1.identityProviders.remove.request(ocn, id: id))
    }

    /// Tests the provider and returns the problem found, or `nil` if users can log in.
    public func testIdentityProvider(of ocn: String) async throws(ClientError) -> String? {
        try await value(v1.identityProviders.test.request(ocn))["problem"]?.string
    }
}
