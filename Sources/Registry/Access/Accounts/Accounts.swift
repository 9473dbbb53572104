import Numbering
import Wire

/// Changes to an account. Properties that are `nil` are left unchanged.
public struct AccountDraft: Hashable, Sendable {
    public var name: String?
    public var role: Role?
    /// The account's carrier. Use `.some(nil)` for an account without a carrier, such as a system administrator's.
    public var ocn: OCN??
    /// The customer that the account belongs to, if the account has the `customer` role.
    public var customer: CustomerID?
    public var isDisabled: Bool?
    package var isReadOnly: Bool?

    /// Creates an empty draft.
    public init() {}

    /// The draft's values, used to recognize a retry.
    fileprivate var values: [String?] {
        [name, role?.rawValue, ocn.map { $0?.description ?? "none" }, customer?.description, isDisabled?.description]
            + (isReadOnly.map { ["\($0)"] } ?? [])
    }
}

/// Manages user accounts (of carriers, customers and the registry), subscribers' logins and contacts, invitations, and
/// passwords.
public struct Accounts: Sendable {
    let records: Records
    let customers: Customers
    let numbers: Numbers
    /// Performs dry runs of allocations.
    let dryRunNumbers: Numbers
    let secrets: Secrets
    let messenger: any Messenger
    let subscriptions = PendingSubscriptions()

    /// Creates an account. Before logging in, the account's user must accept an invitation and set a password.
    @discardableResult
    package func make(
        _ mail: MailAddress,
        _ draft: AccountDraft,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> Versioned<AccountRecord> {
        try await prepare(for: draft, by: request.caller)
        do throws(RequestFailure) {
            return try await records.deciding(for: draft.ocn ?? nil) {
                if request.caller.isBarred(from: draft.customer?.ocn) { throw Refusal.denied(.otherOCN) }
                if let customer = draft.customer { _ = try await customers.id(of: .id(customer), at: customer.ocn) }
                let put = put(mail, draft, over: nil, records.context(request.proposing))
                let command = Command<AccountRecord>(key: RegisterKeys.key(mail)) { current, version in
                    let decision = put.decide(current: current, version: version)
                    guard current != nil else { return decision }
                    switch decision {
                    case .repeated, .refuse(.requestIDReused): return decision
                    case .write, .refuse:
                        // The response must not reveal whose account already uses this email address.
                        if case .refuse(let refusal) = put.decide(current: nil, version: 0) { return .refuse(refusal) }
                        return .refuse(.addressInUse)
                    }
                }
                return try await records.run(
                    guardingAccess(command, by: request.caller),
                    orPropose: .addAccount(mail, draft),
                    request
                )
            }
        } catch {
            if case .addressInUse? = error.refusal { adviseHolder(of: mail, invitedBy: request.caller) }
            throw error
        }
    }

    /// Tells a person how to accept a carrier's invitation when the person's email address already belongs to an
    /// account outside that carrier.
    private func adviseHolder(of mail: MailAddress, invitedBy caller: Caller) {
        guard !records.isDryRun, let ocn = caller.carrier, let account = records.tables.account(mail)?.record,
            account.ocn != ocn, (try? secrets.refuseOften("advice to \(mail.text)")) != nil
        else { return }
        let carrier = records.tables.ocn(ocn)?.record.company ?? ocn.description
        messenger.send(.addressInUse(carrier: carrier), to: account.recipient)
    }

    /// Updates an account from a draft.
    @discardableResult
    package func change(
        _ mail: MailAddress,
        _ draft: AccountDraft,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> Versioned<AccountRecord> {
        let context = records.context(request.proposing)
        try refuse(denial(of: request.caller))
        try await prepare(for: draft, by: request.caller)
        return try await records.deciding(for: draft.ocn ?? nil) {
            try await manage(mail, orPropose: .updateAccount(mail, draft), request) { current, version in
                var put = self.put(mail, draft, over: current, context)
                put.edit = draft.values
                return put.decide(current: current, version: version)
            }
        }
    }

    /// Runs a command on an account that the caller manages. As in `show`, an account that the caller does not manage
    /// is reported as not found.
    func manage(
        _ mail: MailAddress,
        orPropose change: ProposedChange?,
        _ request: RegistryRequest,
        _ decide: @escaping @Sendable (AccountRecord?, UInt64) -> Decision<AccountRecord>
    ) async throws(RequestFailure) -> Versioned<AccountRecord> {
        try refuse(denial(of: request.caller))
        let command = Command<AccountRecord>(key: RegisterKeys.key(mail)) { [records] current, version in
            // A proposal would confirm that an address belongs to another company's customer.
            guard let current,
                records.administers(
                    current,
                    change == nil || current.role.isServed ? request.caller : request.caller.proposing
                )
            else { return .refuse(.notFound) }
            return decide(current, version)
        }
        return try await records.run(guardingAccess(command, by: request.caller), orPropose: change, request)
    }

    /// Creating, moving, enabling and inviting an account each give somebody access.
    private func guardingAccess(_ command: Command<AccountRecord>, by caller: Caller) async throws(RequestFailure)
        -> Command<AccountRecord>
    {
        let givesAccess: @Sendable (AccountRecord?, AccountRecord) -> Bool = { old, new in
            guard let old, !old.isDisabled else { return !new.isDisabled }
            let isWidened: Bool = (old.role, old.ocn) != (new.role, new.ocn) || old.isReadOnly && !new.isReadOnly
            return !new.isDisabled && (isWidened || old.accessCode != new.accessCode)
        }
        return try await records.guardingAccess(command, by: caller, carrier: { $0.ocn }, givesAccess: givesAccess)
    }

    private func put(
        _ mail: MailAddress,
        _ draft: AccountDraft,
        over current: AccountRecord?,
        _ context: CommandContext
    ) -> PutAccount {
        let role = draft.role ?? current?.role ?? .carrier
        let customer = draft.customer ?? current?.customer
        let standard = role.isForAllCarriers ? nil : current?.ocn ?? customer?.ocn ?? context.caller.ocn
        let ocn = draft.ocn ?? standard
        var put = PutAccount(
            context: context,
            mail: mail,
            name: draft.name?.unlessPlaceholder ?? current?.name ?? "",
            role: role,
            ocn: ocn,
            ocnRecord: ocn.flatMap { records.tables.ocn($0)?.record },
            customer: customer,
            isDisabled: draft.isDisabled ?? current?.isDisabled ?? false
        )
        put.isReadOnly = draft.isReadOnly
        return put
    }

    /// The previous release would give a read-only login every right of its role.
    private func prepare(for draft: AccountDraft, by caller: Caller) async throws(RequestFailure) {
        guard draft.isReadOnly == true else { return }
        try records.authorize(.manageAccounts, caller: caller, resource: .init(ocn: caller.ocn))
        try await records.startUsing("read-only logins")
    }

    /// Removes a user's lost passkeys and ends all of that user's sessions.
    @discardableResult
    package func removePasskeys(of mail: MailAddress, _ request: RegistryRequest) async throws(RequestFailure)
        -> Versioned<AccountRecord>
    {
        let remove = RemovePasskeys(context: records.context(request.proposing), id: nil)
        return try await manage(mail, orPropose: .removePasskeys(mail), request, remove.decide)
    }

    /// Unlinks an account from its user at the identity provider. Use this method when the person's identity at the
    /// identity provider has changed.
    @discardableResult
    package func forgetIdentity(of mail: MailAddress, _ request: RegistryRequest) async throws(RequestFailure)
        -> Versioned<AccountRecord>
    {
        let forget = ForgetIdentity(context: records.context(request.proposing))
        return try await manage(mail, orPropose: .removeIdentity(mail), request, forget.decide)
    }

    /// Returns an account. An account that the caller does not manage is reported as not found.
    package func show(_ mail: MailAddress, visibleTo caller: Caller) throws(RequestFailure) -> Versioned<AccountRecord>
    {
        try refuse(denial(of: caller))
        guard let account = records.tables.account(mail), records.administers(account.record, caller) else {
            throw .rejected(.notFound)
        }
        return account
    }

    /// Returns the reason the caller cannot manage any accounts, or `nil` if the caller can manage at least one.
    func denial(of caller: Caller) -> Refusal? {
        let resource = AuthorizationTable.Resource(ocn: caller.ocn)
        guard let denial = records.denial(of: .manageAccounts, caller: caller, resource: resource) else { return nil }
        return records.denial(of: .inviteCustomer, caller: caller, resource: resource) == nil ? nil : denial
    }

    /// Returns an account's history. The caller must be allowed to view the account and to read histories.
    package func history(
        of mail: MailAddress,
        _ window: HistoryWindow = .first,
        caller: Caller
    ) async throws(RequestFailure) -> RecordHistory {
        _ = try show(mail, visibleTo: caller)
        return try await records.history(at: RegisterKeys.key(mail), window, caller) { (stored: AccountRecord?) in
            .init(ocn: stored?.ocn)
        }
    }
}
