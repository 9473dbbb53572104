/// Binds an account to the identity provider's user at the account's first login through that provider.
///
/// Once the account is bound, only the same identity provider user can log in to it through that provider. Another user
/// who later acquires the same email address is rejected.
package struct BindIdentity: Sendable {
    package var context: CommandContext
    package var identity: ProvidedIdentity
    /// Whether the carrier's client ID may have changed since the account was bound.
    package var mayHaveNewClient: Bool

    package init(context: CommandContext, identity: ProvidedIdentity, mayHaveNewClient: Bool = false) {
        self.context = context
        self.identity = identity
        self.mayHaveNewClient = mayHaveNewClient
    }

    /// Decides the outcome from the account's current record and version (`nil` and 0 if it has no record).
    package func decide(current: AccountRecord?, version: UInt64) -> Decision<AccountRecord> {
        var digest = context.digest(of: .logIn)
        digest.combine("identity")
        return context.decideOnce(.logIn, digest, in: current, version: version) { () throws(Refusal) in
            guard let current, current.admitsLogIn(at: context.now) else { throw .wrongCredentials }
            try context.require(.logIn, on: current.resource)
            // If the account is bound to a user of a different issuer, replace the binding. The carrier has switched
            // identity providers, which changed every user's identifier.
            let name = identity.lastingName
            if let known = current.providerName, known.issuer == name.issuer {
                if known == name { return .repeated(current) }
                // Earlier releases bound Entra ID users by a subject that is valid for only one client ID.
                let isObsolete =
                    mayHaveNewClient && identity.objectID != nil && !known.subject.hasPrefix(ProviderName.objectPrefix)
                guard identity.isKnown(as: known) || isObsolete else { throw .wrongCredentials }
            }
            var record = current
            record.providerName = name
            // The inviter may have seen the invitation's code, which must not open an account that is now in use.
            record.accessCode = nil
            // The identity provider vouches for the email address.
            record.isVerified = true
            return .write(record)
        }
    }
}

/// Unbinds an account from its identity provider user, so that the next login through the provider binds the account
/// again.
package struct ForgetIdentity: Sendable {
    package var context: CommandContext

    package init(context: CommandContext) {
        self.context = context
    }

    /// Decides the outcome from the account's current record and version (`nil` and 0 if it has no record).
    package func decide(current: AccountRecord?, version: UInt64) -> Decision<AccountRecord> {
        let operation = current?.administration ?? .manageAccounts
        var digest = context.digest(of: operation)
        digest.combine("forget identity")
        return context.decideOnce(operation, digest, in: current, version: version) { () throws(Refusal) in
            let current = try context.existing(current, for: operation, on: \.resource)
            guard context.caller.role.mayAdminister(current.role) else {
                throw .denied(.roleNotPermitted(context.caller.role, operation))
            }
            guard current.providerName != nil else { throw .notFound }
            var record = current
            record.providerName = nil
            // End the existing sessions, which belong to the previously bound user.
            record.sessionGeneration &+= 1
            return .write(record)
        }
    }
}
