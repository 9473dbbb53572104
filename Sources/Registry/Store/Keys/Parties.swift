import Numbering
import Paxos
import Wire

/// Who has a record's private values. `PrivateLayout` says where those are.
struct Parties: Equatable {
    var carrier: OCN?
    /// The company of a record that has no carrier.
    var company: String?
    /// The carriers of the record's port.
    var gaining: OCN?
    var losing: OCN?
}

extension NumberRecord {
    var parties: Parties? { Parties(carrier: ocn, gaining: port?.gaining, losing: port?.losing) }
}

extension PortRecord {
    var parties: Parties? { Parties(gaining: gaining, losing: losing) }
}

extension CustomerRecord {
    var parties: Parties? { Parties(carrier: id.ocn) }
}

extension AccountRecord {
    var parties: Parties? { Parties(carrier: ocn, company: company) }
}

extension APIKeyRecord {
    var parties: Parties? { Parties(carrier: ocn, company: company) }
}

extension AddressBook {
    /// A session belongs to the company of its account or number. A webhook for all carriers that names no company, as
    /// none did before 0.6.0, belongs to that of its creator.
    func parties(of record: (any StoredRecord)?) -> Parties? {
        if let hook = record as? HookRecord, hook.ocn == nil {
            return Parties(company: tables.creatingCompany(of: hook))
        }
        return switch (record as? SessionRecord)?.holder {
        case .account(let mail): tables.accounts[mail]?.record.parties
        case .number(let number, _):
            stored.local(RegisterKeys.key(number)).map {
                Parties(carrier: try? RecordCodec.carrier(ofNumber: $0.version.content))
            }
        case nil: record?.parties
        }
    }
}

extension HookRecord {
    var parties: Parties? { Parties(carrier: ocn, company: company) }
}

extension IdentityProviderRecord {
    var parties: Parties? { Parties(carrier: ocn) }
}
