/// A customer as a billing file or a form describes it. The carrier may not have it yet.
package struct ListedCustomer: Hashable, Sendable {
    package let name: String
    package let reference: String?
    package let mail: String?

    package init(name: String, reference: String? = nil, mail: String? = nil) {
        (self.name, self.reference, self.mail) = (name, reference, mail)
    }

    package init(_ record: CustomerRecord) { self.init(name: record.name, reference: record.reference) }

    /// A text by which to count each customer once.
    package var key: String { reference.map { "reference " + $0 } ?? "name " + name.uppercased() }

    /// Like `key`, without what people and spreadsheets alter in an account number.
    package var looseKey: String { reference.map { "reference " + PortVerdict.account($0) } ?? key }

    /// Like `key`, without the leading zeros that a spreadsheet drops.
    package var accountKey: String {
        guard let reference, reference.utf8.allSatisfy(FieldText.isDigit) else { return key }
        return "reference " + reference.drop { $0 == "0" }
    }

    package var label: String { name + (reference.map { " (\($0))" } ?? "") }

    package var draft: CustomerDraft {
        CustomerDraft(name: name, reference: reference, contact: mail.map { .init(name: name, mail: $0) })
    }

    /// Fills in the name and email address from another row of the same account.
    package func completed(by other: ListedCustomer) -> ListedCustomer {
        ListedCustomer(
            name: name == reference && other.name != other.reference ? other.name : name,
            reference: reference,
            mail: mail ?? other.mail
        )
    }

    /// Whether this describes another customer: by its account number and a similar name, or else by the same name.
    package func describes(_ other: ListedCustomer) -> Bool {
        if reference != nil, accountKey == other.accountKey { return isNamed(like: other) }
        let isNamesake = name.uppercased() == other.name.uppercased()
        guard reference != nil else { return isNamesake }
        // Without names, `1-23` and `12-3` are two accounts.
        return looseKey == other.looseKey && (isNamesake || name != reference && PortVerdict.areAlike(name, other.name))
    }

    /// A customer that is known only by its account number has that as its name.
    package func isNamed(like other: ListedCustomer) -> Bool {
        name == other.name || name == reference || other.name == other.reference
            || PortVerdict.areAlike(name, other.name)
    }
}
