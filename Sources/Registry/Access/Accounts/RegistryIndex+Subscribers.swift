import Numbering

/// Index rows that let a sign-up check whether an email address already has a number.
extension RegistryIndex {
    /// Returns the index row for the subscriber's verified email address, or `nil` if the number has no such address.
    static func subscriberRow(of record: NumberRecord) -> [UInt8]? {
        guard case .mail(let mail)? = record.contacts.mail?.address else { return nil }
        return numbers(byContact: mail) + record.number.digits.utf8
    }

    /// Returns the row prefix for an email address. The address is hashed so that the index never contains it.
    static func numbers(byContact mail: MailAddress) -> [UInt8] {
        IndexPrefix.numberByContact.row(Hexadecimal.hash(mail.text, bytes: 8))
    }
}
