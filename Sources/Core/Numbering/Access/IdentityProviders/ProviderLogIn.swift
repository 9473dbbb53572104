/// The parameters of one login through an identity provider, which are used both to build the authorization request and
/// to validate the response.
package struct ProviderLogIn: Hashable, Sendable {
    package var issuer: String
    package var clientID: String
    /// The registry's client secret at the identity provider, or `nil` if there is none.
    package var clientSecret: String?
    /// The redirect URI: the registry page to which the identity provider returns the browser.
    package var returnAddress: String
    /// The OAuth `state` value. The identity provider returns this value to prove that the response belongs to this
    /// browser.
    package var state: String
    /// The value that the identity provider includes in its token to prove that the token was issued for this login.
    package var nonce: String
    /// The PKCE code verifier (RFC 7636), which prevents any other client from redeeming the authorization code.
    package var verifier: String
    /// The user's email address, sent as a login hint so that the identity provider can prompt for the password right
    /// away, or `nil` if the user is unknown.
    package var mail: MailAddress?

    package init(
        issuer: String,
        clientID: String,
        clientSecret: String?,
        returnAddress: String,
        state: String,
        nonce: String,
        verifier: String,
        mail: MailAddress? = nil
    ) {
        self.issuer = issuer
        self.clientID = clientID
        self.clientSecret = clientSecret
        self.returnAddress = returnAddress
        self.state = state
        self.nonce = nonce
        self.verifier = verifier
        self.mail = mail
    }

    /// Whether a token's `iss` claim names this identity provider. Google documents that it may omit the scheme.
    package func isIssuer(_ claim: String) -> Bool {
        claim == issuer || issuer == IdentityProviderRecord.googleIssuer && "https://" + claim == issuer
    }
}

/// The user that an identity provider authenticated, according to its token.
package struct ProvidedIdentity: Hashable, Sendable {
    /// What an identity provider says about whether an email address belongs to the user.
    package enum Verification: Hashable, Sendable {
        case verified
        case unverified
        /// The provider says nothing. The remedy tells its administrator how to change that.
        case unstated(remedy: String)
    }

    /// The identity provider's issuer URL and its identifier for the user. The identity provider never reassigns this
    /// identifier.
    package var name: ProviderName
    package var mail: MailAddress
    package var verification: Verification
    /// The Google Workspace domain that manages the user (`hd`).
    package var hostedDomain: String?
    /// The user's ID in an Entra ID directory (`oid`). Entra ID's subject changes with the client ID, but this does not.
    package var objectID: String?

    package init(name: ProviderName, mail: MailAddress, verification: Verification) {
        self.name = name
        self.mail = mail
        self.verification = verification
    }

    /// The identifier to link an account to.
    var lastingName: ProviderName {
        objectID.map { ProviderName(issuer: name.issuer, subject: ProviderName.objectPrefix + $0) } ?? name
    }

    /// Whether an account with this link belongs to the user.
    func isKnown(as link: ProviderName) -> Bool { link == name || link == lastingName }
}

/// A user's identifier at an identity provider.
///
/// Source: OpenID Connect Core 1.0, section 5.7: only the combination of issuer and subject is a stable identifier.
package struct ProviderName: Hashable, Sendable {
    package var issuer: String
    package var subject: String

    /// Marks a subject that is an Entra ID object ID.
    static let objectPrefix = "oid:"

    package init(issuer: String, subject: String) {
        self.issuer = issuer
        self.subject = subject
    }
}

/// Why a login through an identity provider failed or would fail, worded for the administrator who configured the
/// provider.
package struct ProviderProblem: Error, Hashable, Sendable {
    package var sentence: String

    package init(_ sentence: String) {
        self.sentence = sentence
    }

    /// Creates a problem that quotes the provider's own error code and description.
    package init(_ sentence: String, error: String?, description: String?) {
        let quoted = [error, description].compactMap { $0.map(Self.excerpt) }.joined(separator: ": ")
        self.init(quoted.isEmpty ? sentence : "\(sentence) It said: “\(quoted)”")
    }

    /// Returns the start of untrusted text, reduced to one line of printable ASCII.
    package static func excerpt(_ text: String) -> String {
        let line = text.utf8.prefix(400).prefix { $0 != 0x0D && $0 != 0x0A }
        return String(decoding: line.filter { (0x20...0x7E).contains($0) }, as: UTF8.self)
    }
}
