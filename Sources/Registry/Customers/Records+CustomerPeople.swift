import Numbering
import Wire

extension Records {
    /// Returns the recipients of customer-wide notifications: the customer's account holders and the contacts that its
    /// carrier has on file, without duplicate email addresses.
    func people(of id: CustomerID) -> [(mail: MailAddress, name: String)] {
        var people = tables.accounts.map(\.record).filter { $0.customers.contains(id) && !$0.isDisabled }.map {
            (mail: $0.mail, name: $0.name)
        }
        var customer = local(RegisterKeys.key(id), as: CustomerRecord.self)?.record
        // A merger may have moved the customer between an event and its notice.
        for claim in tables.ocn(id.ocn)?.record.mergers ?? [] where customer?.isRemoved == true {
            guard let scope = local(RegisterKeys.key(merger: claim), as: MergerRecord.self)?.record.scope,
                scope.source == id.ocn
            else { continue }
            customer = local(RegisterKeys.key(scope.successor(of: id)), as: CustomerRecord.self)?.record ?? customer
        }
        if let contact = customer?.contact, let mail = MailAddress(contact.mail),
            !people.contains(where: { $0.mail == mail })
        {
            people.append((mail: mail, name: contact.name))
        }
        return people
    }
}
