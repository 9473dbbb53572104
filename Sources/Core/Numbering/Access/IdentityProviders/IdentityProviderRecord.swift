/// A carrier's single sign-on configuration (OpenID Connect).
///
/// The record is created when the carrier gets an email domain or configures an identity provider. Single sign-on
/// requires both an email domain and an identity provider.
package struct IdentityProviderRecord: RegistryRecord {
    package var ocn: OCN
    /// The identity provider's issuer URL, exactly as it appears in the provider's tokens, or `nil` if there is no
    /// provider.
    package var issuer: String?
    /// The registry's client ID at the identity provider, or an empty string if there is no provider.
    package var clientID: String
    /// The encrypted client secret, or `nil` if the identity provider does not require one.
    package var clientSecret: [UInt8]?
    /// The carrier's email domains, in lowercase and in ascending order.
    package var mailDomains: [String]
    /// Whether users with an address in one of the carrier's email domains must log in through the identity provider.
    package var isRequired: Bool
    /// Whether a first login is allowed with an email address that the identity provider does not mark as verified.
    package var acceptsUnverifiedEmail: Bool
    /// A counter that is incremented when the identity provider is replaced or removed. Incrementing the counter
    /// invalidates the sessions that were created through the previous provider.
    package var generation: UInt32
    /// See `AccountRecord.sponsor`.
    package var sponsor: String?
    package var provenance: Provenance
    package var requests: RequestRing

    package init(
        ocn: OCN,
        issuer: String? = nil,
        clientID: String = "",
        clientSecret: [UInt8]? = nil,
        mailDomains: [String] = [],
        isRequired: Bool = false,
        acceptsUnverifiedEmail: Bool = false,
        generation: UInt32 = 0,
        provenance: Provenance,
        requests: RequestRing = RequestRing()
    ) {
        self.ocn = ocn
        self.issuer = issuer
        self.clientID = clientID
        self.clientSecret = clientSecret
        self.mailDomains = mailDomains
        self.isRequired = isRequired
        self.acceptsUnverifiedEmail = acceptsUnverifiedEmail
        self.generation = generation
        self.provenance = provenance
        self.requests = requests
    }

    /// Whether a user with this email address can log in through the identity provider.
    package func serves(_ mail: MailAddress) -> Bool { issuer != nil && mailDomains.contains(mail.domain) }

    /// Whether a user with this email address must log in through the identity provider.
    package func isRequired(of mail: MailAddress) -> Bool { isRequired && serves(mail) }
}
