/// Who asks, as established by a password or an API key.
public struct Caller: Hashable, Sendable {
    public var role: Role
    /// The carrier the caller acts for; for a subscriber, the registrar whose node serves them. `nil` for nobody's.
    public var ocn: OCN?
    /// The account's mail address, the API key as `"key:ab12"`, or the subscriber's number; for the history.
    public var actor: String
    /// The number a subscriber holds; `nil` for a subscriber who has none yet, and for the other roles.
    public var number: TelephoneNumber?
    /// The operations the caller's API key is limited to; `nil` for no limit beyond the role's.
    public var scopes: [Operation]?
    /// The account that is logged in, or that the API key belongs to; `nil` for subscribers and for keys of nobody's.
    public var account: MailAddress?
    /// The customer that the caller belongs to; `nil` for the other roles.
    public var customer: CustomerID?
    @Boxed public var credential: Credential

    public init(
        role: Role,
        ocn: OCN? = nil,
        actor: String,
        number: TelephoneNumber? = nil,
        scopes: [Operation]? = nil,
        account: MailAddress? = nil,
        customer: CustomerID? = nil
    ) {
        self.role = role
        self.ocn = ocn
        self.actor = actor
        self.number = number
        self.scopes = scopes
        self.account = account
        self.customer = customer
    }

    /// The carrier that the caller speaks for; `nil` for whoever is served by one.
    public var carrier: OCN? { role.isServed ? nil : ocn }

    /// Whether a number is the caller's, as its subscriber or its customer.
    public func isServed(with record: NumberRecord) -> Bool {
        switch role {
        case .subscriber: number == record.number
        case .customer: customer != nil && customer == record.customer
        case .carrier, .ocnManager, .systemAdministrator, .auditor: false
        }
    }

    /// Whether the caller acts for this carrier; for `nil` nobody does.
    public func isCarrier(_ carrier: OCN?) -> Bool {
        switch role {
        case .carrier, .ocnManager: carrier != nil && ocn == carrier
        case .subscriber, .systemAdministrator, .customer, .auditor: false
        }
    }

    /// On whose behalf the caller acts: the same for all keys and accounts of one carrier, or of one
    /// customer.
    public var principal: String {
        customer?.description ?? carrier?.description ?? actor
    }
}
