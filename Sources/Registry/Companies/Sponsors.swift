import Numbering

/// Tracks which company can have each API key, staff account and identity provider. See `AccountRecord.sponsor`.
///
/// One that another company may have is *unconfirmed*. It can't be ended automatically, because a founder often hands out
/// the keys that the others' systems run on.
package struct Sponsors: Sendable {
    private static let several: String = ""

    private let charter: Charter
    private let tables: ReferenceData
    private let now: Timestamp
    private let nodeCompany: String
    /// When a second company got its first API key, whose record is never deleted.
    private let firstJoin: Timestamp

    /// Returns `nil` with one operator.
    package init?(_ records: Records) {
        guard let charter = records.knownCharter else { return nil }
        (self.charter, tables, now) = (charter, records.tables, records.now)
        nodeCompany = records.nodeCompany ?? charter.founder
        let joined = records.tables.apiKeys.map(\.record).filter { ![nil, charter.founder].contains($0.company) }
        firstJoin = joined.map(\.createdAt).min() ?? .latest
    }

    package func isUnconfirmed(_ key: APIKeyRecord) -> Bool {
        ![nil, sponsor(of: key.caller)].contains(charter.company(of: key.caller))
            && tables.knownAPIKey(key.id).flatMap { try? tables.caller(of: $0, at: now) } != nil
    }

    package func isUnconfirmed(_ account: AccountRecord) -> Bool {
        !account.isDisabled && !account.role.isServed
            && ![nil, sponsor(of: account)].contains(charter.company(of: account.caller))
    }

    package func isUnconfirmed(_ provider: IdentityProviderRecord) -> Bool {
        provider.issuer != nil && ![nil, sponsor(of: provider)].contains(charter.company(of: provider.ocn))
    }

    package func unconfirmed(of company: String) -> (keys: [String], accounts: [String], providers: [String]) {
        let isOwn = { (holder: Caller) in charter.company(of: holder) == company }
        let providers = tables.identityProviders.map(\.record).filter { charter.company(of: $0.ocn) == company }
        return (
            tables.apiKeys.map(\.record).filter { isOwn($0.caller) && isUnconfirmed($0) }.map(\.id),
            tables.accounts.staff(of: nil).filter { isUnconfirmed($0) && isOwn($0.caller) }.map(\.mail.text),
            providers.filter(isUnconfirmed).map(\.ocn.description)
        )
    }

    /// Names the companies that approvals don't protect yet.
    var warning: String? {
        let counts = charter.companies.map(\.name).compactMap { name -> String? in
            let (keys, accounts, providers) = unconfirmed(of: name)
            let total = keys.count + accounts.count + providers.count
            return total == 0 ? nil : "\(total) of \(name)"
        }
        guard !counts.isEmpty else { return nil }
        return
            "Even with approvals, another company may be able to use some API keys, accounts or identity providers: \(counts.listed). Each owner's Home page names them."
    }

    // MARK: - Sponsors, recorded or presumed

    func sponsor(of caller: Caller) -> String {
        if let known = evidentSponsor(of: caller) { return known }
        guard let key = caller.keyID.flatMap(tables.apiKey)?.record else {
            return sponsor(since: caller.account.flatMap(tables.account)?.record.lastHandedOut)
        }
        // Makers can be cut from a key, but none can be added.
        let root =
            key.owner.flatMap(tables.account)?.record.caller ?? key.makers.last.flatMap(tables.apiKey)?.record.caller
        guard let root, root.role.isForAllCarriers else { return sponsor(since: key.createdAt) }
        return sponsor(of: root)
    }

    private func sponsor(of account: AccountRecord) -> String {
        evidentSponsor(of: account.caller) ?? sponsor(since: account.lastHandedOut)
    }

    private func sponsor(of provider: IdentityProviderRecord) -> String {
        provider.sponsor ?? sponsor(since: provider.requests.entries.map(\.time).max())
    }

    private func evidentSponsor(of caller: Caller) -> String? {
        caller.credential.sponsor ?? (caller.role.isForAllCarriers ? charter.company(of: caller) : nil)
    }

    private func sponsor(since time: Timestamp?) -> String {
        time ?? .latest <= firstJoin ? charter.founder : Self.several
    }

    private func sole(_ companies: String?...) -> String {
        let all = Set(companies.compactMap(\.self))
        return all.count == 1 ? all.joined() : Self.several
    }

    // MARK: - Commands that give access

    /// Notes who creates, moves, enables or invites an account. Without a caller, it is this node that sends a code.
    func noting(_ command: Command<AccountRecord>, by caller: Caller?) -> Command<AccountRecord> {
        let author = caller.map(sponsor) ?? nodeCompany
        return command.amending { old, next in
            let isMoved = (old?.role, old?.ocn) != (next.role, next.ocn)
            let isOpened = !next.isDisabled && (old?.isDisabled == true || old?.accessCode != next.accessCode)
            guard !next.role.isServed, isMoved || isOpened else { return }
            next.sponsor = sole(author, old.map(sponsor))
            guard let old, isUnconfirmed(old), !isMoved, old.accessCode != next.accessCode,
                caller?.role == .systemAdministrator, author == charter.company(of: next.caller)
            else { return }
            // The owner's invitation confirms the account, so no earlier way to log in may remain.
            (next.password, next.passkeys, next.recoveryCode, next.providerName) = (nil, [], nil, nil)
            (next.sponsor, next.passwordResetAt) = (author, next.updatedAt)
            let end = next.updatedAt.adding(milliseconds: OneTimeCode.firstInvitationLifetime)
            next.accessCode?.expiresAt = end
            next.sessionGeneration &+= 1
        }
    }

    /// Notes who says where a carrier's staff log in. Naming the issuer vouches for the whole provider.
    func noting(_ command: Command<IdentityProviderRecord>, of put: PutIdentityProvider) -> Command<
        IdentityProviderRecord
    > {
        let (author, edit) = (sponsor(of: put.context.caller), put.edit)
        let givesAccess = edit.issuer != nil || edit.clientID != nil || edit.acceptsUnverifiedEmail == true
        return command.amending { old, next in
            next.sponsor = sole(givesAccess ? author : nil, edit.issuer == nil ? old.map(sponsor) : nil)
        }
    }

    /// Notes a single sign-on, which this node's operator can fake. The provider's sponsor can fake the first one.
    func noting(_ bind: Command<AccountRecord>, through provider: IdentityProviderRecord) -> Command<AccountRecord> {
        Command(key: bind.key) { current, version in
            let decision = bind.decide(current, version)
            // A known user's login would write nothing.
            guard case .repeated(var account, nil) = decision, !account.role.isServed,
                ![nodeCompany, Self.several].contains(sponsor(of: account))
            else { return decision }
            account.providerName = nil
            return bind.decide(account, version)
        }.amending { _, next in
            guard !next.role.isServed else { return }
            let former = sponsor(of: next)
            next.sponsor = sole(former, nodeCompany, sponsor(of: provider))
            // A node that lags must read the account before it accepts the new session.
            if next.sponsor != former { next.sessionGeneration &+= 1 }
        }
    }
}

extension AccountRecord {
    fileprivate var lastHandedOut: Timestamp { passwordResetAt ?? createdAt }
}

extension Command {
    /// A variant of this command that adds to what it would write.
    func amending(_ amend: @escaping @Sendable (_ current: Record?, _ next: inout Record) -> Void) -> Command {
        Command(key: key, routeRule: routeRule) { [decide] current, version in
            let decision = decide(current, version)
            guard case .write(var next) = decision else { return decision }
            amend(current, &next)
            return .write(next)
        }
    }
}
