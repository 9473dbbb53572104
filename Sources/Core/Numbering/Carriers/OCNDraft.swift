/// Changes to an OCN. Properties that are `nil` are left unchanged.
package struct OCNDraft: Hashable, Sendable {
    package var company: String?
    package var listedAs: [String]?
    /// The carrier's new two-letter state code, such as `NY`. Use `.some(nil)` to clear the state code.
    package var state: String??
    package var companyType: CompanyType?
    package var isActive: Bool?
    package var acceptsSubscriberPorts: Bool?
    package var contacts: [OCNRecord.Contact]?
    /// The carrier's default LRN, which applies to area codes that have no LRN of their own. `.some(nil)` clears the
    /// default LRN.
    package var routingNumber: TelephoneNumber??
    /// LRNs for specific area codes. A `nil` value clears that entry, and unlisted entries are kept.
    package var areaRouting: [AreaCode: TelephoneNumber?] = [:]

    /// Creates an empty draft.
    package init() {}

    /// Whether the draft changes only routing, which the carrier can set itself.
    var isRouting: Bool {
        var rest = self
        rest.routingNumber = nil
        rest.areaRouting = [:]
        return self != rest && rest == OCNDraft()
    }

    /// Whether the draft changes only what an OCN manager decides: the contacts, and who may start a port-in.
    var isForPortDesk: Bool {
        var rest = self
        (rest.contacts, rest.acceptsSubscriberPorts) = (nil, nil)
        return self != rest && rest == OCNDraft()
    }

    /// Sets the LRN of an area code, or of a country code such as `+44`, as people write them. An empty LRN clears it.
    package mutating func route(_ area: String, to text: String, under policy: NumberingPolicy) throws(FieldError) {
        let field = "routingNumbers." + area
        guard let areaCodes = CarrierRouting.areas(written: area) else {
            throw FieldError(
                field: field,
                value: "",
                rule: "must be an area code, such as 212, or a country code, such as +44"
            )
        }
        let plan = policy.plan(code: areaCodes[0].countryCode)
        let lrn = text.isEmpty ? nil : try TelephoneNumber(routing: text, in: plan, field: field)
        for areaCode in areaCodes { areaRouting[areaCode] = .some(lrn) }
    }

    /// Returns the carrier's routing with the draft applied.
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

    /// Adds the draft to a request digest. The digest covers what was requested, not the resulting record.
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
        // Add the routing only when it is set, so that requests without routing have the same digest as in older
        // releases.
        if let listedAs { digest.combine("listed as \(listedAs)") }
        if let acceptsSubscriberPorts { digest.combine("declines \(!acceptsSubscriberPorts)") }
        if let routingNumber {
            digest.combine(routingNumber?.digits)
        }
        for (areaCode, number) in sortedAreaRouting {
            digest.combine(areaCode.description)
            digest.combine(number?.digits)
        }
    }
}
