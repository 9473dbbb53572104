/// What somebody says about an OCN; `nil` leaves what was said before.
public struct OCNDraft: Hashable, Sendable {
    public var company: String?
    /// `.some(nil)` clears it.
    public var state: String??
    public var companyType: CompanyType?
    public var isActive: Bool?
    public var contacts: [OCNRecord.Contact]?
    /// Where calls go unless the area code says otherwise. `.some(nil)` clears it.
    public var routingNumber: TelephoneNumber??
    /// Where calls of some area codes go; `nil` for one clears it. The others stay.
    public var areaRouting: [AreaCode: TelephoneNumber?] = [:]

    /// A draft that says nothing.
    public init() {}

    /// Whether it says where calls go and nothing else: that is the carrier's own to say.
    var isRouting: Bool {
        var rest = self
        rest.routingNumber = nil
        rest.areaRouting = [:]
        return self != rest && rest == OCNDraft()
    }

    /// Whether it changes the contacts and nothing else, which the carrier's own OCN managers may do.
    var isContacts: Bool {
        var rest = self
        rest.contacts = nil
        return contacts != nil && rest == OCNDraft()
    }

    /// The carrier's routing with what the draft says of it.
    func routing(after current: CarrierRouting) -> CarrierRouting {
        var routing = current
        routing.standard = routingNumber ?? current.standard
        for (areaCode, number) in sortedAreaRouting {
            routing.set(areaCode, number)
        }
        return routing
    }

    private var sortedAreaRouting: [(key: AreaCode, value: TelephoneNumber?)] {
        areaRouting.sorted { $0.key < $1.key }
    }

    /// Adds the draft to a request's digest: what was asked, not what it came to.
    func combine(into digest: inout RequestDigest) {
        digest.combine(company)
        digest.combine(state.map { $0 ?? "" })
        digest.combine(companyType?.rawValue)
        digest.combine(isActive.map { $0 ? "active" : "inactive" })
        for contact in contacts ?? [] {
            digest.combine(contact.name)
            digest.combine(contact.mail)
            digest.combine(contact.telephone?.digits)
        }
        digest.combine(contacts.map { "\($0.count)" })
        // Only where it is said: requests without it keep the digests that older nodes gave them.
        if let routingNumber {
            digest.combine(routingNumber?.digits)
        }
        for (areaCode, number) in sortedAreaRouting {
            digest.combine(areaCode.description)
            digest.combine(number?.digits)
        }
    }
}
