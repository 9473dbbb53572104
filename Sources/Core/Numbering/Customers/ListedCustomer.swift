/// A customer as a billing file or a form describes it. The carrier may not have it yet.
package struct ListedCustomer: Hashable, Codable, Sendable {
    package let name: String
    package let reference: String?
    package let mail: String?

    package init(name: String, reference: String? = nil, mail: String? = nil) {
        (self.name, self.reference, self.mail) = (name, reference, mail)
    }

    /// A text that is equal for two descriptions of one customer.
    package var key: String { reference.map { "reference " + $0 } ?? "name " + name.uppercased() }

    package var label: String { name + (reference.map { " (\($0))" } ?? "") }

    package var draft: CustomerDraft {
        CustomerDraft(name: name, reference: reference, contact: mail.map { .init(name: name, mail: $0) })
    }

    /// Whether a record is this customer's. People and spreadsheets alter account numbers, so a similar one counts if the name
    /// is the same.
    package func describes(_ record: CustomerRecord) -> Bool {
        guard !record.isRemoved else { return false }
        let hasName = record.name.uppercased() == name.uppercased()
        guard let reference else { return hasName }
        return record.reference == reference
            || hasName && record.reference.map(PortVerdict.account) == PortVerdict.account(reference)
    }
}
