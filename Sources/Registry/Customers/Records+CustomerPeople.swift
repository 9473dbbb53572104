import Numbering
import Wire

extension Records {
    /// Returns the recipients of customer-wide notifications: the customer's account holders and the contacts that its
    /// carrier has on file, without duplicate email addresses.
    func people(of id: CustomerID) -> [(mail: MailAddress, name: String)] {
        var people = tables.accounts.map(\.record).filter { $0.customer == id && !$0.isDisabled }.map {
            (mail: $0.mail, name: $0.name)
        }
        let customer = local(RegisterKeys.key(id), as: CustomerRecord.self)?.record
        if let contact = customer?.contact, let mail = MailAddress(contact.mail),
            !people.contains(where: { $0.mail == mail })
        {
            people.append((mail: mail, name: contact.name))
        }
        return people
    }
}
