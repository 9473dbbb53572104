import Numbering
import Replication

extension Records {
    /// Returns a refusal that names the members that are too old for a feature, or `nil` if every member can read it.
    ///
    /// Commands are checked automatically for new operations, roles, scopes and kinds of records. Call this method
    /// before work that takes several writes, and for a change that older nodes would ignore instead of rejecting.
    public func upgradeNeeded(for level: FeatureLevel) -> Refusal? {
        roster.olderMembers().refusal(of: level)
    }

    /// Like `upgradeNeeded(for:)`, but quick enough for every command.
    func hasMembers(below level: FeatureLevel) -> Bool { roster.recentOlderMembers.refusal(of: level) != nil }
}

extension Command {
    /// A variant of this command that refuses to make a record unreadable for an older member. A record that the member
    /// already can't read can still be changed, so that an API key can always be revoked, for example.
    func readable(by older: OlderMembers) -> Command {
        refusing { $1.featureLevel > $0?.featureLevel ?? .first ? older.refusal(of: $1.featureLevel) : nil }
    }
}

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
        case let order as PortOrderRecord: order.needsRouting ? .fourth : max(.second, order.details.featureLevel)
        case let provider as IdentityProviderRecord: provider.acceptsUnverifiedEmail ? .third : .second
        case let block as BlockRecord: block.prefix.isNorthAmerican ? .first : .fourth
        case is CountryRecord: .fourth
        case is AreaCodeRecord, is OCNRecord, is SessionRecord: .first
        case is CustomerRecord, is BlockRequestRecord, is HookRecord, is CarrierCertificate: .second
        case let record as PolicyRecord: record.policy.porting.requiresRoute ? .fifth : .third
        case let reversal as PortReversalRecord: reversal.port.gaining == reversal.port.firstGaining ? .third : .fifth
        case is MergerRecord: .third
        default: .current
        }
    }
}

extension NumberRecord {
    /// The first release would drop a port's order when it rewrites the port. It would also keep the LRN
    /// when the number changes hands. Every release before the fourth level would complete a port without its routing.
    fileprivate var contentLevel: FeatureLevel {
        if locks.contains(.legalHold) { return .fifth }
        if port?.hasPendingRouting == true { return .fourth }
        return max(routingNumber != nil || port?.order != nil ? .second : .first, port?.details.featureLevel ?? .first)
    }
}

extension PortDetails {
    /// A node drops the details that it doesn't know when it rewrites a port, and overlooks them in an erasure.
    fileprivate var featureLevel: FeatureLevel {
        if answer != nil { return .fourth }
        return documentsURL != nil ? .third : self == PortDetails.none ? .first : .second
    }
}
