/// A company that can hold numbers.
package struct OCNRecord: DeactivatableRecord {
    package var ocn: OCN
    /// The company's name, 1 to 100 characters.
    package var company: String
    /// What other countries' lists call the company, such as `FR:FRTE`.
    package var listedAs: [String] = []
    /// Whether the carrier has agreed to get numbers that it didn't ask for: by ports that subscribers and customers start,
    /// and by other carriers' handovers. It is `nil` until the carrier answers.
    package var acceptsSubscriberPorts: Bool?
    /// The two-letter state code, such as `NY`, or `nil` if unknown.
    package var state: String?
    package var companyType: CompanyType
    /// Whether the OCN is active. An inactive OCN keeps its numbers and can port them out, but cannot receive new
    /// numbers. Allocations to an inactive OCN are guaranteed to fail only after its two-phase deactivation (`deactivation`)
    /// has finished.
    package var isActive: Bool
    /// Up to 10 contacts.
    package var contacts: [Contact]
    package var routing: CarrierRouting
    /// The two-phase deactivation in progress, if any.
    package var deactivation: Deactivation?
    /// The wrong PINs that the company recently submitted as a gaining carrier, or `nil` if there were none.
    package var portAttempts: PortAttempts?
    /// How much of the company's monthly open pool quota has been used, or `nil` if no quota has been applied.
    package var poolUse: PoolUse?
    /// The mergers that last claimed the carrier (`ClaimCarrier`), some of which may have ended.
    package var mergers: [Identifier] = []
    package var provenance: Provenance
    package var requests: RequestRing

    /// A person or team to contact. Contacts are never shown outside the company and the registry.
    package struct Contact: Hashable, Sendable {
        /// The contact's name, 1 to 100 characters.
        package var name: String
        /// The email address, at most 254 characters, or an empty string if the contact has no email address.
        package var mail: String
        package var telephone: TelephoneNumber?

        package init(name: String, mail: String = "", telephone: TelephoneNumber? = nil) {
            self.name = name
            self.mail = mail
            self.telephone = telephone
        }
    }

    package init(
        ocn: OCN,
        company: String,
        state: String? = nil,
        companyType: CompanyType = .unknown,
        isActive: Bool = true,
        contacts: [Contact] = [],
        routing: CarrierRouting = .none,
        deactivation: Deactivation? = nil,
        portAttempts: PortAttempts? = nil,
        poolUse: PoolUse? = nil,
        provenance: Provenance,
        requests: RequestRing = RequestRing()
    ) {
        self.ocn = ocn
        self.company = company
        self.state = state
        self.companyType = companyType
        self.isActive = isActive
        self.contacts = contacts
        self.routing = routing
        self.deactivation = deactivation
        self.portAttempts = portAttempts
        self.poolUse = poolUse
        self.provenance = provenance
        self.requests = requests
    }
}
