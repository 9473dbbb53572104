/// The changes that one company can't make alone once the policy requires approvals.
///
/// The table compares a record before and after a command's decision, so no request has to describe its own effect.
extension AuthorizationTable {
    /// Whether a change by an administrator of `company` needs a majority of the companies.
    package static func needsApproval<Record: RegistryRecord>(
        from current: Record?,
        to next: Record,
        by company: String?,
        under charter: Charter
    ) -> Bool {
        func isOther(_ owners: String?...) -> Bool { owners.contains { $0 != nil && $0 != company } }
        switch next {
        case is MembershipAuthor, is Charter:
            return true
        case let next as PolicyRecord:
            let (old, new) = ((current as? PolicyRecord)?.policy, next.policy)
            // Requiring passkeys can lock out the administrators of a company whose nodes have no host names.
            return old?.requiresApproval != new.requiresApproval
                || old?.sessions.passkeyRoles != new.sessions.passkeyRoles
        case let next as AccountRecord:
            let current = current as? AccountRecord
            return isOther(current.flatMap { charter.company(of: $0.caller) }, charter.company(of: next.caller))
                || next.isActiveAdministrator && current?.isActiveAdministrator != true
        case let next as APIKeyRecord:
            return isOther(charter.company(of: next.caller))
                || next.role == .systemAdministrator && next.grantsMore(than: current as? APIKeyRecord)
        case let next as IdentityProviderRecord:
            return isOther(charter.company(of: next.ocn))
        case let next as MergerRecord:
            // A merger moves the accounts of customers from one carrier to the other.
            return isOther(charter.company(of: next.scope.source), charter.company(of: next.scope.target))
        default:
            return false
        }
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
