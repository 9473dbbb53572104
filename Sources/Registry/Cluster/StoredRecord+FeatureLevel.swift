import Numbering

extension StoredRecord {
    /// The level that a node needs to read this record.
    var featureLevel: FeatureLevel {
        let operations = requests.entries.map(\.operation) + [provenance.operation]
        return operations.map(\.featureLevel).reduce(max(contentLevel, provenance.role.featureLevel), max)
    }

    /// The level that the record's kind and fields need. A kind that is not listed is new in this release.
    private var contentLevel: FeatureLevel {
        switch self {
        case let number as NumberRecord: number.contentLevel
        case let key as APIKeyRecord: key.scopes.map(\.featureLevel).reduce(key.role.featureLevel, max)
        case let account as AccountRecord: account.role.featureLevel
        case let order as PortOrderRecord:
            max(order.hasIdleNumbers ? .fifth : order.needsRouting ? .fourth : .second, order.details.featureLevel)
        case let provider as IdentityProviderRecord: provider.acceptsUnverifiedEmail ? .third : .second
        case let block as BlockRecord: block.prefix.isRange ? .fourth : .first
        case let country as CountryRecord: country.plan.featureLevel
        case let carrier as OCNRecord where carrier.declinesSubscriberPorts: .fifth
        // An older node loses nothing by ignoring who changed the membership.
        case is AreaCodeRecord, is OCNRecord, is SessionRecord, is MembershipAuthor: .first
        case is CustomerRecord, is BlockRequestRecord, is HookRecord, is CarrierCertificate: .second
        case let record as PolicyRecord:
            record.policy.porting.requiresRoute || record.policy.requiresApproval ? .fifth : .third
        case let reversal as PortReversalRecord: reversal.port.gaining == reversal.port.firstGaining ? .third : .fifth
        case is MergerRecord: .third
        case let charter as Charter where !charter.keys.isEmpty: .sixth
        case is FieldCatalog, is Charter, is Proposal: .fifth
        default: .current
        }
    }
}

extension NumberRecord {
    /// The first release would drop a port's order when it rewrites the port. It would also keep the LRN
    /// when the number changes hands. Every release before the fourth level would complete a port without its routing.
    fileprivate var contentLevel: FeatureLevel {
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
