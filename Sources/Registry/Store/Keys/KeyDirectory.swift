import Numbering

/// Says for which keys a value is sealed, under one version of the charter.
final class KeyDirectory: Sendable {
    struct Holder: Sendable {
        let company: String
        /// The key for new values.
        let key: CompanyPublicKey
        /// That key and the earlier ones.
        let all: [CompanyPublicKey]

        func hasKey(among names: [CompanyKeyName]) -> Bool { all.contains { names.contains($0.name) } }

        func reads(_ envelope: Envelope) -> Bool { hasKey(among: envelope.readers) }
    }

    /// Whether people's values and earlier values are sealed too.
    let sealsEverything: Bool
    private let holders: [Holder]
    private let byCarrier: [OCN: Holder]
    private let owners: [OCN: String]
    /// The company that seals what belongs to none: the founder, for as long as it is a member.
    private let custodian: Holder?

    /// Returns `nil` if no company has a key.
    init?(_ charter: Charter, _ stage: SealingStage) {
        let holders = charter.companies.compactMap { company in
            charter.keys[company.name].flatMap { all in
                all.last.map { Holder(company: company.name, key: $0, all: all) }
            }
        }
        guard !holders.isEmpty else { return nil }
        self.holders = holders
        owners = charter.owners
        byCarrier = owners.compactMapValues { name in holders.first { $0.company == name } }
        sealsEverything = stage >= .everything
        custodian = sealsEverything ? holders.first { $0.company == charter.founder } ?? holders.first : nil
    }

    func holder(named company: String?) -> Holder? {
        company == nil ? custodian : holders.first { $0.company == company }
    }

    func holder(of carrier: OCN?) -> Holder? {
        carrier.flatMap { byCarrier[$0] } ?? (isListed(carrier) ? nil : custodian)
    }

    func isListed(_ carrier: OCN?) -> Bool { carrier.flatMap { owners[$0] } != nil }

    /// Returns `nil` if the envelope's key is lost, or its company has left.
    func holder(reading envelope: Envelope) -> Holder? { holders.first { $0.reads(envelope) } }

    /// Whether every company still reads what was sealed for it and its carriers under an earlier charter.
    func continues(_ earlier: KeyDirectory) -> Bool {
        earlier.holders.allSatisfy { holder(named: $0.company)?.all.contains($0.key) == true }
            && earlier.byCarrier.allSatisfy { byCarrier[$0.key]?.company == $0.value.company }
    }

    /// Returns the two companies that must read a value, which may be the same. If one has no key, the value stays plain.
    func readers(among parties: Parties, ofPort: Bool) -> (Holder, Holder)? {
        guard ofPort else {
            return (parties.carrier == nil ? holder(named: parties.company) : holder(of: parties.carrier)).map {
                ($0, $0)
            }
        }
        guard let gaining = holder(of: parties.gaining), let losing = holder(of: parties.losing ?? parties.gaining)
        else { return nil }
        return (gaining, losing)
    }
}
