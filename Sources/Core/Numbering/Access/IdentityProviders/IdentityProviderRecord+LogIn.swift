extension IdentityProviderRecord {
    /// Google has one issuer for every company and for private accounts.
    static let googleIssuer = "https://accounts.google.com"

    /// Returns why the identity provider can't vouch for a user, or `nil` if it can.
    ///
    /// `link` is the identity that the account with the user's email address is linked to.
    package func problem(with identity: ProvidedIdentity, link: ProviderName?) -> ProviderProblem? {
        guard serves(identity.mail) else {
            let domains = mailDomains.joined(separator: ", ")
            return ProviderProblem("\(identity.mail) is not in this provider's email domains (\(domains)).")
        }
        // Anyone can create a private Google account with a company's address. Only `hd` shows that the company
        // manages the account.
        if issuer == Self.googleIssuer, !mailDomains.contains(identity.hostedDomain?.lowercased() ?? "") {
            return ProviderProblem(
                "\(identity.mail) is not a Google Workspace account of your company. Choose your work account."
            )
        }
        // Once an account is linked, the provider's identifier decides who can log in, not the address.
        if acceptsUnverifiedEmail || link.map(identity.isKnown) == true { return nil }
        let reason: String
        switch identity.verification {
        case .verified: return nil
        case .unverified:
            reason = "has not verified the email address \(identity.mail). Verify the address at the provider."
        case .unstated(let remedy):
            reason = "did not say whether it verified the email address \(identity.mail). \(remedy)"
        }
        return ProviderProblem(
            "The identity provider \(reason) If only your directory's administrators can set addresses, an OCN manager "
                + "can instead choose to accept unverified email addresses in the single sign-on settings."
        )
    }
}
