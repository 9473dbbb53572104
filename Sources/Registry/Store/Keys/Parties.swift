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

extension HookRecord {
    var parties: Parties? { Parties(carrier: ocn, company: company) }
}

extension IdentityProviderRecord {
    var parties: Parties? { Parties(carrier: ocn) }
}
