import Algorithms
import Numbering
import Replication
import Wire

/// Where a notice goes.
struct Addressee: Hashable {
    let address: ContactAddress
    /// The only nodes that send there, if the address is sealed.
    var senders: [UInt16]?
    var reader: Reader = .owner(hasLogin: false)

    enum Reader: Hashable {
        case desk(OCN)
        case owner(hasLogin: Bool)
    }
}

extension NumberRecord {
    /// Addresses the number's subscriber at the line itself, which every node can.
    func subscriber(at line: ContactAddress) -> Addressee {
        Addressee(address: line, reader: .owner(hasLogin: password != nil))
    }
}

extension Array {
    /// Keeps one element for each address. An address that every node knows is not sealed, or two nodes would write to it.
    func oncePerAddress(_ addressee: (Element) -> Addressee) -> [Element] {
        (filter { addressee($0).senders == nil } + filter { addressee($0).senders != nil })
            .uniqued { addressee($0).address }
    }
}

/// Finds the people who get a carrier's or a customer's notices.
public struct Recipients {
    private let records: Records

    public init(_ records: Records) {
        self.records = records
    }

    /// Returns the recipients of a carrier's notices: the contacts that have an email address. If no contact has an
    /// email address, the carrier's OCN managers get the notices.
    public func desk(of ocn: OCN) -> [(mail: MailAddress, name: String)] {
        let contacts = (records.tables.ocn(ocn)?.record.contacts ?? []).compactMap { contact in
            MailAddress(contact.mail).map { (mail: $0, name: contact.name) }
        }
        guard contacts.isEmpty else { return contacts }
        return records.tables.accounts.staff(of: ocn).filter { $0.role == .ocnManager && !$0.isDisabled }
            .map { (mail: $0.mail, name: $0.name.unlessSealed ?? "") }
    }

    /// Returns the recipients of customer-wide notifications: the customer's account holders and the contacts that its
    /// carrier has on file, without duplicate email addresses.
    func people(of id: CustomerID) -> [(mail: MailAddress, name: String)] {
        var people = accounts(of: id).map { (mail: $0.mail, name: $0.name.unlessSealed ?? "") }
        if let contact = customer(id)?.contact, let mail = MailAddress(contact.mail),
            !people.contains(where: { $0.mail == mail })
        {
            people.append((mail: mail, name: contact.name))
        }
        return people
    }

    /// Returns the email addresses of those people, as far as this node writes to them. They may repeat.
    func addressees(of id: CustomerID) -> [Addressee] {
        let contact = contact(of: id) { MailAddress($0.mail).map { .mail($0) } }
        let users: [Addressee] = accounts(of: id).compactMap { account in
            var user: Addressee? = sealed(.mail(account.mail), in: RegisterKeys.key(account.mail), of: account.ocn)
            user?.reader = .owner(hasLogin: true)
            return user
        }
        return users + contact
    }

    /// Addresses a number's subscriber at some of its contacts, as far as this node writes to them.
    func addressees(at contacts: [ContactAddress], of record: NumberRecord) -> [Addressee] {
        let readers: [Addressee] = contacts.map(record.subscriber(at:))
        guard let directory = records.tables.companies.keys, directory.sealsEverything,
            directory.holder(of: record.ocn) != nil
        else { return readers }
        // This node has opened them, which a port's or merger's former company can until it has handed them over.
        guard let own = records.nodeCompany.flatMap(directory.holder(named:)) else { return [] }
        return readers.map { Addressee(address: $0.address, senders: records.senders(of: own), reader: $0.reader) }
    }

    /// Returns the phone of a customer's contact, if any. A number that the registry doesn't know may not take texts.
    func telephone(of id: CustomerID) -> [Addressee] {
        contact(of: id) { contact in
            contact.telephone.map {
                records.local(RegisterKeys.key($0), as: NumberRecord.self)?.record.lineAddress ?? .voice($0)
            }
        }
    }

    private func accounts(of id: CustomerID) -> [AccountRecord] {
        records.tables.accounts.users(of: id).filter { !$0.isDisabled && !$0.mail.isPseudonym }
    }

    private func contact(of id: CustomerID, at address: (OCNRecord.Contact) -> ContactAddress?) -> [Addressee] {
        guard let customer = customer(id), let address = customer.contact.flatMap(address) else { return [] }
        return sealed(address, in: RegisterKeys.key(customer.id), of: customer.id.ocn).map { [$0] } ?? []
    }

    /// Returns `nil` if the record with the address is sealed, and this node is not among those that send there.
    private func sealed(_ address: ContactAddress, in key: RegisterKey, of carrier: OCN?) -> Addressee? {
        let owner = records.tables.companies.keys?.holder(of: carrier)
        let senders = records.reader(of: records.place(of: key), preferring: owner).map(records.senders)
        return senders?.contains(records.node) == false ? nil : Addressee(address: address, senders: senders)
    }

    private func customer(_ id: CustomerID) -> CustomerRecord? {
        var customer = records.local(RegisterKeys.key(id), as: CustomerRecord.self)?.record
        // A merger may have moved the customer between an event and its notice.
        for claim in records.tables.ocn(id.ocn)?.record.mergers ?? [] where customer?.isRemoved == true {
            guard let scope = records.local(RegisterKeys.key(merger: claim), as: MergerRecord.self)?.record.scope,
                scope.source == id.ocn
            else { continue }
            customer =
                records.local(RegisterKeys.key(scope.successor(of: id)), as: CustomerRecord.self)?.record ?? customer
        }
        return customer
    }
}
