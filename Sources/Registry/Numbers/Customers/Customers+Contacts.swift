import Numbering
import Paxos
import Wire

/// Protects a customer whose email address is replaced. Its port notices then go to somebody else, who may be a thief.
extension Customers {
    /// How many of a customer's versions are searched for a changed address.
    private static let searchedVersions: UInt64 = 64

    /// Tells the former address of the change that produced a version.
    func announce(_ entry: Versioned<CustomerRecord>) async {
        guard !records.isDryRun, let former = await versions(before: entry, atMost: 1).last,
            let mail = former.mail(replacedIn: entry.record)
        else { return }
        let carrier = records.tables.company(of: former.id.ocn) ?? "Your carrier"
        messenger.send(
            .customerContactChanged(customer: former.name, carrier: carrier),
            to: .mail(mail, name: former.name)
        )
    }

    /// Returns the policy for porting numbers with a PIN. A customer's changed contact counts like a subscriber's.
    func protecting(_ held: [NumberRecord?], under policy: PortingPolicy) async -> PortingPolicy {
        var policy = policy
        let horizon = records.now.adding(days: -policy.carefulDays)
        for id in Set(held.compactMap { $0?.customer })
        where await hasChangedContact(id, since: horizon) {
            policy.cooling = max(policy.cooling, policy.carefulCooling)
        }
        return policy
    }

    /// Whether a customer's email address was replaced or removed after a time, as far as this node knows.
    private func hasChangedContact(_ id: CustomerID, since time: Timestamp) async -> Bool {
        guard let entry = local(id), entry.record.provenance.time > time else { return false }
        let known = await versions(before: entry, atMost: Self.searchedVersions) + [entry.record]
        // Many other changes must not hide this one.
        if known.count < entry.version, known[0].provenance.time > time { return true }
        return zip(known, known.dropFirst()).contains { $1.provenance.time > time && $0.mayLoseMail(in: $1) }
    }

    private func versions(before entry: Versioned<CustomerRecord>, atMost count: UInt64) async -> [CustomerRecord] {
        guard entry.version > 1 else { return [] }
        let numbers = (entry.version - min(count, entry.version - 1))...(entry.version - 1)
        return await records.registers.history(RegisterKeys.key(entry.record.id), numbers)
            .compactMap { CustomerRecord(content: $0.content) }
    }
}

extension CustomerRecord {
    /// A node without the key can't tell which field was changed, and must assume the worst.
    fileprivate func mayLoseMail(in next: CustomerRecord) -> Bool {
        name.isSealed ? name != next.name && !next.provenance.isResealed : mail(replacedIn: next) != nil
    }

    fileprivate func mail(replacedIn next: CustomerRecord) -> MailAddress? {
        let mail = MailAddress(contact?.mail ?? "")
        return mail == MailAddress(next.contact?.mail ?? "") ? nil : mail
    }
}
