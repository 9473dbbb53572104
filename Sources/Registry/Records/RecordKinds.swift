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
        case .portOrder: RecordKind(type: PortOrderRecord.self)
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
    /// Returns `nil` for registers that hold no record, such as jobs, order plans, message marks and memberships.
    static func recordType(of key: RegisterKey) -> (any StoredRecord.Type)? { kind(of: key)?.declaration.type }

    package static func isBackedUp(_ key: RegisterKey) -> Bool {
        kind(of: key)?.declaration.isBackedUp ?? !staysInCluster(key)
    }
}

// MARK: - Each kind's feature level and table

extension NumberRecord: StoredRecord {
    /// The first release would drop a port's order when it rewrites the port. It would also keep the LRN
    /// when the number changes hands. Every release before the fourth level would complete a port without its routing.
    var contentLevel: FeatureLevel {
        if port?.details.conversation.isEmpty == false { return .sixth }
        if locks.contains(.legalHold) || !custom.isEmpty || isIdle && port?.isOpen == true { return .fifth }
        if port?.hasPendingRouting == true { return .fourth }
        return max(routingNumber != nil || port?.order != nil ? .second : .first, port?.details.featureLevel ?? .first)
    }
}

extension PortDetails {
    /// A node drops the details that it doesn't know when it rewrites a port, and overlooks them in an erasure.
    fileprivate var featureLevel: FeatureLevel {
        if !conversation.isEmpty { return .sixth }
        if answer != nil { return .fourth }
        return documentsURL != nil ? .third : self == PortDetails.none ? .first : .second
    }
}

extension BlockRecord: StoredRecord {
    var contentLevel: FeatureLevel { prefix.isRange ? .fourth : .first }
    func enter(_ tables: ReferenceData, version: UInt64) { tables.blocks.note(BlockListing(self), version: version) }
}

extension AreaCodeRecord: StoredRecord {
    var contentLevel: FeatureLevel { .first }
    func enter(_ tables: ReferenceData, version: UInt64) { tables.note(self, version) }
}

extension OCNRecord: StoredRecord {
    var contentLevel: FeatureLevel { declinesSubscriberPorts ? .fifth : .first }
    func enter(_ tables: ReferenceData, version: UInt64) { tables.note(self, version) }
}

extension PolicyRecord: StoredRecord {
    var contentLevel: FeatureLevel { policy.porting.requiresRoute || policy.requiresApproval ? .fifth : .third }
    func enter(_ tables: ReferenceData, version: UInt64) { tables.policy.note(self, version) }
}

extension CountryRecord: StoredRecord {
    var contentLevel: FeatureLevel { plan.featureLevel }
    func enter(_ tables: ReferenceData, version: UInt64) { tables.policy.note(self, version) }
}

extension APIKeyRecord: StoredRecord {
    var contentLevel: FeatureLevel { scopes.map(\.featureLevel).reduce(role.featureLevel, max) }
    func enter(_ tables: ReferenceData, version: UInt64) { tables.note(self, version) }
}

extension AccountRecord: StoredRecord {
    var contentLevel: FeatureLevel { role.featureLevel }
    func enter(_ tables: ReferenceData, version: UInt64) { tables.accounts.note(self, version: version) }
}

extension SessionRecord: StoredRecord {
    var contentLevel: FeatureLevel { .first }
    func enter(_ tables: ReferenceData, version: UInt64) { tables.note(self, version) }
}

extension HookRecord: StoredRecord {
    var contentLevel: FeatureLevel { .second }
    func enter(_ tables: ReferenceData, version: UInt64) { tables.note(self, version) }
}

extension CarrierCertificate: StoredRecord {
    var contentLevel: FeatureLevel { .second }
    func enter(_ tables: ReferenceData, version: UInt64) { tables.note(self, version) }
}

extension IdentityProviderRecord: StoredRecord {
    var contentLevel: FeatureLevel { acceptsUnverifiedEmail ? .third : .second }
    func enter(_ tables: ReferenceData, version: UInt64) { tables.note(self, version) }
}

extension FieldCatalog: StoredRecord {
    var contentLevel: FeatureLevel { .fifth }
    func enter(_ tables: ReferenceData, version: UInt64) { tables.fields.note(self, version) }
}

extension Charter: StoredRecord {
    var contentLevel: FeatureLevel { keys.isEmpty ? .fifth : .sixth }
    func enter(_ tables: ReferenceData, version: UInt64) { tables.companies.note(self, version) }
}

extension Proposal: StoredRecord {
    var contentLevel: FeatureLevel { .fifth }
    func enter(_ tables: ReferenceData, version: UInt64) { tables.companies.note(self, version) }
}

extension MembershipAuthor: StoredRecord {
    /// An older node loses nothing by ignoring who changed the membership.
    var contentLevel: FeatureLevel { .first }
}

extension CustomerRecord: StoredRecord {
    var contentLevel: FeatureLevel { .second }
}

extension BlockRequestRecord: StoredRecord {
    var contentLevel: FeatureLevel { .second }
}

extension PortOrderRecord: StoredRecord {
    var contentLevel: FeatureLevel {
        max(hasIdleNumbers ? .fifth : needsRouting ? .fourth : .second, details.featureLevel)
    }
}

extension MergerRecord: StoredRecord {
    var contentLevel: FeatureLevel { .third }
}

extension PortReversalRecord: StoredRecord {
    var contentLevel: FeatureLevel { port.gaining == port.firstGaining ? .third : .fifth }
}
