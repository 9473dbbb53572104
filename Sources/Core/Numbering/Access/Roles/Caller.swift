/// The authenticated originator of a request.
package struct Caller: Hashable, Sendable {
    package var role: Role
    /// The carrier that the caller acts for, or `nil` if the caller has no carrier. For a subscriber, the carrier is
    /// the registrar whose node the subscriber uses.
    package var ocn: OCN?
    /// The number that a subscriber holds. The number is `nil` for other roles and for a subscriber who has no number
    /// yet.
    package var number: TelephoneNumber?
    /// Every step of a request copies its caller, so all that is on the heap shares one reference.
    private var details: Details

    private final class Details: Hashable, Sendable {
        struct Values: Hashable {
            var actor: String
            var scopes: [Operation]?
            var account: MailAddress?
            var customer: CustomerID?
            var credential: Credential = .none
            var boundary: CompanyBoundary?
        }

        let values: Values

        init(_ values: Values) { self.values = values }

        static func == (one: Details, other: Details) -> Bool { one.values == other.values }

        func hash(into hasher: inout Hasher) { hasher.combine(values) }
    }

    /// The name recorded in the history: an account's email address, an API key (`"key:ab12"`) or a subscriber's
    /// number.
    package var actor: String {
        get { details.values.actor }
        set { change { $0.actor = newValue } }
    }

    /// The operations that the caller's API key is limited to, or `nil` if only the role limits the caller.
    package var scopes: [Operation]? {
        get { details.values.scopes }
        set { change { $0.scopes = newValue } }
    }

    /// The logged-in account or the API key's owner, or `nil` for subscribers and for API keys without an owner.
    package var account: MailAddress? {
        get { details.values.account }
        set { change { $0.account = newValue } }
    }

    /// The customer that the caller belongs to, or `nil` if the role is not `.customer`.
    package var customer: CustomerID? {
        get { details.values.customer }
        set { change { $0.customer = newValue } }
    }

    package var credential: Credential {
        get { details.values.credential }
        set { change { $0.credential = newValue } }
    }

    /// Set for the administrators and auditors of a shared cluster, when they authenticate.
    package var boundary: CompanyBoundary? {
        get { details.values.boundary }
        set { change { $0.boundary = newValue } }
    }

    package init(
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
        self.number = number
        details = Details(Details.Values(actor: actor, scopes: scopes, account: account, customer: customer))
    }

    private mutating func change(_ edit: (inout Details.Values) -> Void) {
        var values: Details.Values = details.values
        edit(&values)
        details = Details(values)
    }

    /// The carrier that the caller acts for, or `nil` if the caller is a subscriber or customer.
    package var carrier: OCN? { role.isServed ? nil : ocn }

    /// The ID of the caller's customer, followed by the IDs that mergers have given it at other carriers.
    package var customers: [CustomerID] { customer.map { [$0] + credential.linkedCustomers } ?? [] }

    /// Whether the caller is the number's subscriber or customer.
    package func isServed(with record: NumberRecord) -> Bool {
        switch role {
        case .subscriber: number == record.number
        case .customer: record.customer.map(customers.contains) ?? false
        case .carrier, .ocnManager, .systemAdministrator, .auditor: false
        }
    }

    /// Whether the caller acts for this carrier. The result is `false` if `carrier` is `nil`.
    package func isCarrier(_ carrier: OCN?) -> Bool {
        switch role {
        case .carrier, .ocnManager: carrier != nil && ocn == carrier
        case .subscriber, .systemAdministrator, .customer, .auditor: false
        }
    }

    /// The party that the caller acts for. The value is the same for all API keys and accounts of one carrier or one
    /// customer.
    package var principal: String {
        customer?.description ?? carrier?.description ?? actor
    }
}
