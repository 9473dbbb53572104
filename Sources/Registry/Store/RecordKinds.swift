import Numbering
import Replication
import Wire

/// What the registry does with a kind of record, apart from its commands.
struct RecordKind {
    let type: any StoredRecord.Type
    /// Whether every node loads all records of the kind into `ReferenceData`, where the record's `enter` puts them.
    var isInTables: Bool = false
    /// Whether a node that can't read one would serve wrong routes from its tables.
    var isReadByRoutes: Bool = false
    /// Records that apply only to this cluster are left out of backups.
    var isBackedUp: Bool = true
}

extension RegisterKind {
    var declaration: RecordKind {
        switch self {
        case .number: RecordKind(type: NumberRecord.self)
        // `BlockDirectory` loads only a part of the blocks, and only a part of each.
        case .block: RecordKind(type: BlockRecord.self)
        case .areaCode: RecordKind(type: AreaCodeRecord.self, isInTables: true, isReadByRoutes: true)
        case .ocn: RecordKind(type: OCNRecord.self, isInTables: true, isReadByRoutes: true)
        case .policy: RecordKind(type: PolicyRecord.self, isInTables: true, isReadByRoutes: true)
        case .country: RecordKind(type: CountryRecord.self, isInTables: true, isReadByRoutes: true)
        case .apiKey: RecordKind(type: APIKeyRecord.self, isInTables: true)
        case .account: RecordKind(type: AccountRecord.self, isInTables: true)
        case .session: RecordKind(type: SessionRecord.self, isInTables: true, isBackedUp: false)
        case .hook: RecordKind(type: HookRecord.self, isInTables: true)
        case .certificate: RecordKind(type: CarrierCertificate.self, isInTables: true)
        case .identityProvider: RecordKind(type: IdentityProviderRecord.self, isInTables: true)
        case .fieldCatalog: RecordKind(type: FieldCatalog.self, isInTables: true)
        case .charter: RecordKind(type: Charter.self, isInTables: true)
        case .proposal: RecordKind(type: Proposal.self, isInTables: true, isBackedUp: false)
        case .membershipAuthor: RecordKind(type: MembershipAuthor.self, isBackedUp: false)
        case .customer: RecordKind(type: CustomerRecord.self)
        case .blockRequest: RecordKind(type: BlockRequestRecord.self)
        case .portOrder: RecordKind(type: PortRecord.self)
        case .merger: RecordKind(type: MergerRecord.self)
        case .portReversal: RecordKind(type: PortReversalRecord.self)
        }
    }

    /// The first letters of the keys of some kinds, for `Registers.observe`.
    static func letters(where isWanted: (RecordKind) -> Bool) -> Set<Character> {
        Set(allCases.filter { isWanted($0.declaration) }.map(\.letter))
    }
}

extension RegisterKeys {
    /// Returns `nil` for registers that hold no record, such as jobs, their plans, message marks and memberships.
    static func recordType(of key: RegisterKey) -> (any StoredRecord.Type)? { kind(of: key)?.declaration.type }

    package static func isBackedUp(_ key: RegisterKey) -> Bool {
        kind(of: key)?.declaration.isBackedUp ?? !staysInCluster(key)
    }
}

// MARK: - Each kind's table

extension NumberRecord: StoredRecord {}

extension BlockRecord: StoredRecord {
    func enter(_ tables: ReferenceData, version: UInt64) { tables.blocks.note(BlockListing(self), version: version) }
}

extension AreaCodeRecord: StoredRecord {
    func enter(_ tables: ReferenceData, version: UInt64) { tables.note(self, version) }
}

extension OCNRecord: StoredRecord {
    func enter(_ tables: ReferenceData, version: UInt64) { tables.note(self, version) }
}

extension PolicyRecord: StoredRecord {
    func enter(_ tables: ReferenceData, version: UInt64) { tables.policy.note(self, version) }
}

extension CountryRecord: StoredRecord {
    func enter(_ tables: ReferenceData, version: UInt64) { tables.policy.note(self, version) }
}

extension APIKeyRecord: StoredRecord {
    func enter(_ tables: ReferenceData, version: UInt64) { tables.note(self, version) }
}

extension AccountRecord: StoredRecord {
    func enter(_ tables: ReferenceData, version: UInt64) { tables.accounts.note(self, version: version) }
}

extension SessionRecord: StoredRecord {
    func enter(_ tables: ReferenceData, version: UInt64) { tables.note(self, version) }
}

extension HookRecord: StoredRecord {
    func enter(_ tables: ReferenceData, version: UInt64) { tables.note(self, version) }
}

extension CarrierCertificate: StoredRecord {
    func enter(_ tables: ReferenceData, version: UInt64) { tables.note(self, version) }
}

extension IdentityProviderRecord: StoredRecord {
    func enter(_ tables: ReferenceData, version: UInt64) { tables.note(self, version) }
}

extension FieldCatalog: StoredRecord {
    func enter(_ tables: ReferenceData, version: UInt64) { tables.fields.note(self, version) }
}

extension Charter: StoredRecord {
    func enter(_ tables: ReferenceData, version: UInt64) { tables.companies.note(self, version) }
}

extension Proposal: StoredRecord {
    func enter(_ tables: ReferenceData, version: UInt64) { tables.companies.note(self, version) }
}

extension MembershipAuthor: StoredRecord {}
extension CustomerRecord: StoredRecord {}
extension BlockRequestRecord: StoredRecord {}
extension PortRecord: StoredRecord {}
extension MergerRecord: StoredRecord {}
extension PortReversalRecord: StoredRecord {}
