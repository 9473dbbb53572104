/// A validated change to one field.
package struct FieldEdit: Hashable, Sendable {
    package let field: NumberField
    /// The value as submitted, for the request digest and for stored jobs.
    package let text: String
    let value: Value
    /// Whether the registry derived the value itself. A derived value is not part of the request, because another node
    /// might derive a different value.
    let isDerived: Bool

    /// The new value. `nil` or an empty list clears the field. It is boxed, because edits are copied often.
    indirect enum Value: Hashable, Sendable {
        case plain(PlainField, String?)
        case cnam(String?)
        case certificate(CheckedCertificate?)
        case locationZIP(String?)
        case location(String?)
        case altSPID(OCN?)
        case reachability([ReachabilityEntry])
        case businessClass(BusinessClass?)
        case tags([String])
        case someTags(TagEdit, [String])
        case routingNumber(TelephoneNumber?)
        case customer(CustomerName?)
    }

    /// Validates a text as the field's value. An empty text clears the field.
    ///
    /// - Throws: `FieldError` if the text breaks the field's rule or the field cannot be updated.
    package init(_ field: NumberField, text: String, plan: NumberingPlan?) throws(FieldError) {
        self.field = field
        value = try FieldParser(field: field, text: text).parse(plan: plan)
        // A stored job reads the text again, without a plan.
        if case .routingNumber(let lrn?) = value, !plan.has(.builtIn), TelephoneNumber(routing: text) != lrn {
            self.text = lrn.description
        } else {
            self.text = text
        }
        isDerived = false
    }

    /// Validates comma-separated tags to add or remove.
    init(_ edit: TagEdit, text: String) throws(FieldError) {
        field = .tags
        self.text = text
        isDerived = false
        let tags: [String]
        do {
            tags = try FieldParser(field: .tags, text: text).tags()
        } catch {
            throw FieldError(field: edit.rawValue, value: text, rule: error.rule)
        }
        guard !tags.isEmpty else { throw FieldError(field: edit.rawValue, value: "", rule: "must name a tag") }
        value = .someTags(edit, tags)
    }

    /// The edit's name in a request: the name of its field, unless it adds or removes tags.
    package var name: String {
        if case .someTags(let edit, _) = value { edit.rawValue } else { field.name }
    }

    /// Whether `text` is of a kind that a shared cluster seals. A customer's reference is, but its ID is not.
    var isPrivate: Bool {
        field == .customer ? !text.isEmpty && CustomerID(text) == nil : NumberField.sealable.contains(field)
    }

    var isTagEdit: Bool {
        if case .someTags = value { true } else { false }
    }

    /// Creates an edit that sets `location` to match the postal code in the same update. Pass `nil` if the postal
    /// code's location is unknown.
    init(locating place: Place?) {
        field = .location
        isDerived = true
        // A geocoder result that is not valid for the `location` field is treated as unknown.
        if let place, case .location(let text?)? = try? FieldParser(field: .location, text: place.text).parse(plan: nil)
        {
            self.text = text
            value = .location(text)
        } else {
            text = ""
            value = .location(nil)
        }
    }

    /// Creates an edit that sets the customer by ID. `text` is the ID or reference that the request used for the
    /// customer.
    init(_ customer: CustomerID?, named text: String) {
        field = .customer
        self.text = text
        value = .customer(customer.map(CustomerName.id) ?? .reference(text))
        isDerived = false
    }

    /// Creates an edit that sets a certificate that was validated by the edge layer.
    init(_ certificate: CheckedCertificate) {
        field = .certificate
        text = certificate.certificate.pemChain
        value = .certificate(certificate)
        isDerived = false
    }

    /// Applies the change to a record.
    func apply(to record: inout NumberRecord) {
        switch value {
        case .plain(let field, let text): field.set(&record, text)
        case .cnam(let cnam): record.cnam = cnam
        case .certificate(let checked): record.certificate = checked?.certificate
        case .locationZIP(let zip): record.locationZIP = zip
        case .location(let location): record.location = location
        case .altSPID(let ocn): record.altSPID = ocn
        case .reachability(let entries): record.reachability = entries
        case .businessClass(let businessClass): record.businessClass = businessClass
        case .tags(let tags): record.tags = tags
        case .someTags(.add, let tags): record.tags = Set(record.tags).union(tags).sorted()
        case .someTags(.remove, let tags): record.tags.removeAll(where: tags.contains)
        case .routingNumber(let number): record.routingNumber = number
        case .customer(.id(let customer)): record.customer = customer
        case .customer(nil): record.customer = nil
        // `NumberChanges.refusalOfCustomer` has already rejected an unresolved reference.
        case .customer(.reference): break
        }
    }
}
