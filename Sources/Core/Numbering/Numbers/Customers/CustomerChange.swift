/// What an import changes in a stored customer.
package struct CustomerChange: Hashable, Sendable {
    package let old: ListedCustomer
    package let new: ListedCustomer

    package init(old: ListedCustomer, new: ListedCustomer) {
        (self.old, self.new) = (old, new)
    }

    /// Returns `nil` if a row says nothing new about a customer. What the row leaves blank stays.
    package init?(_ stored: CustomerRecord, toMatch row: ListedCustomer) {
        let mail = MailAddress(stored.contact?.mail ?? "")
        old = ListedCustomer(
            // A download has the ID for a name that is sealed, which is nothing new.
            name: stored.name.unlessSealed ?? stored.id.description,
            reference: stored.reference,
            mail: mail == nil ? nil : stored.contact?.mail
        )
        // A download names its customers by ID, and its copy of their names can be old.
        let account = row.reference.flatMap { CustomerID($0) == nil ? $0 : nil }
        new = ListedCustomer(
            name: !stored.name.isSealed && (account == nil || row.name == account) ? old.name : row.name,
            reference: old.reference ?? account,
            mail: row.mail.flatMap { MailAddress($0) } ?? mail == mail ? old.mail : row.mail
        )
        guard old != new else { return nil }
    }

    package var fields: [(label: String, old: String?, new: String?)] {
        let all: [(String, String?, String?)] = [
            ("name", old.name, new.name), ("account number", old.reference, new.reference),
            ("email", old.mail, new.mail),
        ]
        return all.filter { $0.1 != $0.2 }
    }

    package func draft(for stored: CustomerRecord) -> CustomerDraft {
        var contact = stored.contact ?? new.draft.contact ?? nil
        contact?.mail = new.mail ?? ""
        if contact?.name == old.name { contact?.name = new.name }
        return CustomerDraft(name: new.name, reference: new.reference, contact: contact)
    }
}
