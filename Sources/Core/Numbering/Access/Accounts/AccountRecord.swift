/// A person who acts for a carrier, a carrier's customer or the registry.
///
/// Subscribers have no account record. They log in with their telephone number.
package struct AccountRecord: LogInRecord {
    /// The account's email address, which is the record's storage key and never changes.
    package var mail: MailAddress
    /// The person's name, 1 to 100 characters.
    package var name: String
    /// The account's role, which can be any role except `.subscriber`.
    package var role: Role
    /// The carrier that the person acts for, or `nil` for system administrators and auditors.
    package var ocn: OCN?
    /// The member company of a system administrator or an auditor, or `nil` for the founder. `Charter` resolves it.
    package var company: String?
    /// What 0.6.0 noted about who could get this credential. Only `SharedCredentials` reads it.
    package var sponsor: String?
    /// The customer that the user belongs to, or `nil` if the role is not `.customer`.
    package var customer: CustomerID?
    /// The IDs that mergers have given the user's customer at other carriers. See `customers`.
    package var linkedCustomers: [CustomerID] = []
    /// Whether the user has verified the email address by entering a code that was sent to it.
    package var isVerified: Bool
    /// Whether the account is disabled. Disabling an account also disables its password, its sessions and its API keys.
    package var isDisabled: Bool
    /// Whether a carrier's user has only `Operation.ofReadOnlyLogin`.
    package var isReadOnly: Bool = false
    package var createdAt: Timestamp

    package var password: [UInt8]?
    package var passwordAttempts: AttemptCounter
    package var accessCode: OneTimeCode?
    package var sessionGeneration: UInt32
    /// The user's passkeys in creation order, at most `Passkey.limit` of them.
    package var passkeys: [Passkey] = []
    /// The SHA-256 hash of the code that lets the user add a passkey without using another one.
    package var recoveryCode: [UInt8]?
    /// The identity provider user that this account is bound to, or `nil` if it is not bound yet.
    package var providerName: ProviderName?
    /// When the password was last reset with a one-time code, or `nil` if it never was. Accepting a first invitation
    /// does not count as a reset.
    package var passwordResetAt: Timestamp?

    package var provenance: Provenance
    package var requests: RequestRing

    /// Creates an account that has no credentials yet.
    package init(
        mail: MailAddress,
        name: String,
        role: Role,
        ocn: OCN?,
        customer: CustomerID? = nil,
        isVerified: Bool = false,
        isDisabled: Bool = false,
        createdAt: Timestamp,
        provenance: Provenance,
        requests: RequestRing = RequestRing()
    ) {
        self.mail = mail
        self.name = name
        self.role = role
        self.ocn = ocn
        self.customer = customer
        self.isVerified = isVerified
        self.isDisabled = isDisabled
        self.createdAt = createdAt
        self.provenance = provenance
        self.requests = requests
        passwordAttempts = .none
        sessionGeneration = 0
    }

    /// The `Caller` value for requests from a user who is logged in to this account.
    package var caller: Caller {
        var caller = Caller(role: role, ocn: ocn, actor: mail.text, account: mail, customer: customer)
        if isReadOnly { caller.scopes = Operation.ofReadOnlyLogin }
        caller.credential.passwordResetAt = passwordResetAt
        caller.credential.company = company
        caller.credential.linkedCustomers = Array(customers.dropFirst())
        return caller
    }

    /// The ID of the user's customer, followed by its IDs at other carriers. Links no longer count once the account
    /// belongs to a different customer.
    package var customers: [CustomerID] {
        guard let customer else { return [] }
        return [customer] + linkedCustomers.filter { $0.code == customer.code }
    }

    package var resource: AuthorizationTable.Resource {
        AuthorizationTable.Resource(ocn: ocn, account: mail)
    }

    /// The operation that a caller must be permitted to perform in order to manage this account.
    package var administration: Operation { Self.administration(of: role) }

    /// Returns the operation that authorizes managing accounts with `role`. Carriers manage their customers' accounts.
    package static func administration(of role: Role) -> Operation {
        role == .customer ? .inviteCustomer : .manageAccounts
    }

    package func admitsLogIn(at now: Timestamp) -> Bool {
        !isDisabled
    }

    /// Always `true`, because the reset code is sent to the email address that the account was created for.
    package var admitsReset: Bool { true }

    /// Whether the account already has a way to log in.
    var isInUse: Bool { password != nil || !passkeys.isEmpty || providerName != nil }

    package mutating func noteCodeRedeemed(at time: Timestamp) {
        isVerified = true
        if isInUse || accessCode?.purpose == .passwordReset { passwordResetAt = time }
    }
}
