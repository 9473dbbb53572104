/// What a company's administrator needs for a change, once several companies share the cluster.
package enum Clearance: Sendable {
    case alone
    /// A majority of the companies.
    case vote
    case refused
}

/// Judges every write of a company's administrator. What is not listed here is refused on another member's record, and a
/// kind of record that is not listed is refused altogether.
///
/// The table compares a record before and after a command's decision, so no request has to describe its own effect.
extension AuthorizationTable {
    package static func clearance<Record: RegistryRecord>(
        from current: Record?,
        to next: Record,
        within boundary: CompanyBoundary
    ) -> Clearance {
        let crosses = boundary.excludes(next) || current.map { boundary.excludes($0) } == true
        let operation = next.provenance.operation
        if crosses, operation == .resolveFork { return .vote }
        switch next {
        case is MembershipAuthor, is Charter, is PolicyRecord, is CountryRecord:
            return .vote
        case is Proposal:
            return .alone
        case let next as FieldCatalog where next.ocn == nil:
            return .vote
        case let next as AreaCodeRecord:
            return next.changesRules(of: current as? AreaCodeRecord) ? .vote : .alone
        case let next as AccountRecord:
            return crosses || next.isActiveAdministrator && (current as? AccountRecord)?.isActiveAdministrator != true
                ? .vote : .alone
        case let next as APIKeyRecord:
            return crosses || next.role == .systemAdministrator && next.grantsMore(than: current as? APIKeyRecord)
                ? .vote : .alone
        case let next as HookRecord where next.ocn == nil && operation == .resolveFork:
            return next.company == boundary.company ? .alone : .vote
        case is IdentityProviderRecord:
            return crosses ? .vote : .alone
        case let next as MergerRecord where crosses:
            // Either party can stop a merger that goes wrong.
            return current == nil
                ? .vote : boundary.isOwn(next.scope.source) || boundary.isOwn(next.scope.target) ? .alone : .refused
        case let next as MergerRecord
        where current == nil && boundary.isOwn(next.scope.source) != boundary.isOwn(next.scope.target):
            // Its numbers would escape a quarantine or a lock, or it would regain a block that a vote took.
            return .vote
        case let next as OCNRecord
        where boundary.isMembers(next.ocn) && next.isActive != (current as? OCNRecord)?.isActive:
            return .vote
        case is BlockRecord where operation == .manageBlocks:
            // `PutBlock` judges these, because a block can take its numbers from other records.
            return .alone
        case let next as NumberRecord:
            return clearance(ofNumber: (current as? NumberRecord)?.settled(at: next.updatedAt), next, boundary)
        case let next as PortRecord where crosses:
            return boundary.takesSide(in: operation, gaining: next.gaining, losing: next.losing) ? .alone : .refused
        case let next as PortReversalRecord where crosses && operation == .reversePort:
            return next.answeredBy != .registry ? .alone : next.state == .approved ? .vote : .refused
        default:
            return crosses ? .refused : .alone
        }
    }

    private static func clearance(ofNumber current: NumberRecord?, _ next: NumberRecord, _ boundary: CompanyBoundary)
        -> Clearance
    {
        let holder = current?.isAvailable(at: next.updatedAt) == false ? current?.ocn : nil
        let isOthers = boundary.otherCompany(of: holder) != nil
        // A company must not undo what a majority has imposed on it, or keep a free number from everybody.
        let hasReferee = holder == nil || boundary.isMembers(holder)
        let endsOthersPort =
            current?.port?.isOpen == true && next.port?.isOpen != true
            && boundary.otherCompany(of: current?.port?.gaining) != nil
        let operation = next.provenance.operation
        switch operation {
        case .lockNumber, .unlockNumber:
            let changed = next.locks.symmetricDifference(current?.locks ?? [])
            // These follow a number to any carrier, and a hold may protect any company's history.
            let isLasting =
                !changed.isDisjoint(with: [.registryUpdate, .registryRelease])
                || operation == .unlockNumber
                    && (changed.contains(.legalHold) || next.provenance.source == LegalHold.liftMark)
            // A carrier can stop the port of its own number.
            let overrules = endsOthersPort && !(next.port?.changedBy == .losing && holder.map(boundary.isOwn) == true)
            return isOthers || overrules || isLasting || hasReferee && changed.contains(.registryPort)
                ? .vote : .alone
        case .quarantineNumber,
            .takeOverNumber where next.state == .quarantined && next.ocn == nil,
            .resumeNumber where current?.state == .quarantined,
            .releaseNumber where current?.state == .quarantined:
            return hasReferee || endsOthersPort ? .vote : .alone
        case .resolveFork where hasReferee && (current?.locks != next.locks || current?.state == .quarantined):
            return .vote
        case .handOverNumber:
            return isOthers ? .vote : .alone
        default:
            guard isOthers || endsOthersPort || boundary.otherCompany(of: next.ocn) != nil else { return .alone }
            // A wrong PIN starts no port.
            return operation == .refusePIN
                || next.port.map { boundary.takesSide(in: operation, gaining: $0.gaining, losing: $0.losing) } == true
                ? .alone : .refused
        }
    }
}

extension CompanyBoundary {
    /// Whether another member has a part in a record. That goes for whatever binds everyone, and for an unlisted kind.
    fileprivate func excludes(_ record: some RegistryRecord) -> Bool {
        let carriers: [OCN?]
        switch record {
        case is SessionRecord: return false
        case let account as AccountRecord: return otherCompany(of: account.caller) != nil
        case let key as APIKeyRecord: return otherCompany(of: key.caller) != nil
        case let number as NumberRecord:
            carriers = [number.ocn, number.port?.isOpen == true ? number.port?.gaining : nil]
        case let block as BlockRecord: carriers = [block.holder]
        case let carrier as OCNRecord: carriers = [carrier.ocn]
        case let customer as CustomerRecord: carriers = [customer.id.ocn]
        case let request as BlockRequestRecord: carriers = [request.ocn]
        case let certificate as CarrierCertificate: carriers = [certificate.ocn]
        case let hook as HookRecord: carriers = [hook.ocn]
        case let provider as IdentityProviderRecord: carriers = [provider.ocn]
        case let catalog as FieldCatalog where catalog.ocn != nil: carriers = [catalog.ocn]
        case let order as PortRecord: carriers = [order.gaining, order.losing]
        case let reversal as PortReversalRecord: carriers = [reversal.port.gaining, reversal.port.losing]
        case let merger as MergerRecord: carriers = [merger.scope.source, merger.scope.target]
        default: return true
        }
        return carriers.contains { otherCompany(of: $0) != nil }
    }

    /// Whether an operation is a step of one of a port's carriers, and that carrier is no other member's.
    fileprivate func takesSide(in operation: Operation, gaining: OCN, losing: OCN?) -> Bool {
        let (isGaining, isLosing) = (otherCompany(of: gaining) == nil, otherCompany(of: losing) == nil)
        return switch operation {
        case .restorePort, .resubmitPort, .setRouting: isGaining
        case .approvePort, .rejectPort, .disputePort: isLosing
        // No company speaks for the customers of a carrier that no member has.
        case .cancelPort: isGaining || losing.map(isOwn) == true
        // Either carrier reschedules an order under this name.
        case .requestPort: isGaining || isLosing
        default: false
        }
    }
}

extension AreaCodeRecord {
    /// Whether this version changes who can allocate, or a deadline. `AreaCodes` judges a new one, by the rules
    /// that applied without it.
    fileprivate func changesRules(of former: AreaCodeRecord?) -> Bool {
        guard let former else { return false }
        return (status, kind, agingPolicy, timeZone) != (
            former.status, former.kind, former.agingPolicy, former.timeZone
        )
    }
}

extension AccountRecord {
    package var isActiveAdministrator: Bool { role == .systemAdministrator && !isDisabled }
}

extension APIKeyRecord {
    fileprivate func grantsMore(than former: APIKeyRecord?) -> Bool {
        guard let former else { return true }
        return !scopes.allSatisfy(former.scopes.contains) || expiresAt ?? .latest > former.expiresAt ?? .latest
    }
}
