/// Changes to a customer. Properties that are `nil` are left unchanged.
package struct CustomerDraft: Hashable, Sendable {
    package var name: String?
    /// The carrier's new reference for the customer. Use `.some(nil)` to clear the reference.
    package var reference: String??
    /// The customer's new contact. Use `.some(nil)` to clear the contact.
    package var contact: OCNRecord.Contact??

    /// Creates a draft with no changes.
    package init() {}

    package init(name: String, reference: String? = nil, contact: OCNRecord.Contact? = nil) {
        (self.name, self.reference, self.contact) = (name, .some(reference), .some(contact))
    }

    package init(_ record: CustomerRecord) {
        self.init(name: record.name, reference: record.reference, contact: record.contact)
    }

    /// Why no customer can have exactly these values.
    package var problem: FieldError? {
        func problem(_ field: String, _ text: String, atMost count: Int) -> FieldError? {
            if SealedPlaceholder.occurs(in: text) { return SealedPlaceholder.error(in: field) }
            return FieldText.problem(in: text, length: 1...count).map {
                FieldError(field: field, value: text, rule: $0)
            }
        }
        if let problem = problem("name", name ?? "", atMost: 100) { return problem }
        if case let reference?? = reference {
            if let problem = problem("reference", reference, atMost: 64) { return problem }
            // A lookup would treat such a reference as an ID, and never find the customer.
            if CustomerID(reference) != nil {
                return FieldError(
                    field: "reference",
                    value: reference,
                    rule: "must not have the format of a customer ID"
                )
            }
        }
        guard case let contact?? = contact else { return nil }
        if let problem = problem("contact.name", contact.name, atMost: 100) { return problem }
        guard contact.mail.isEmpty || MailAddress(contact.mail) != nil else {
            return FieldError(field: "contact.mail", value: contact.mail, rule: MailAddress.rule)
        }
        return nil
    }

    /// Adds the draft to a request digest. The digest covers what was requested, not the resulting record.
    func combine(into digest: inout RequestDigest) {
        digest.combine(private: name)
        digest.combine(private: reference.map { $0 ?? "" })
        if let contact {
            digest.combine(private: contact?.name ?? "")
            digest.combine(private: contact?.mail)
            digest.combine(private: contact?.telephone?.digits)
        }
    }
}
