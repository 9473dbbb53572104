import Numbering
import Wire

/// What somebody says about an account; `nil` leaves it.
public struct AccountDraft: Hashable, Sendable {
    public var name: String?
    public var role: Role?
    /// `.some(nil)` for none, as a system administrator's.
    public var ocn: OCN??
    /// For the role of that name.
    public var customer: CustomerID?
    public var isDisabled: Bool?

    /// A draft that says nothing.
    public init() {}

    /// What the draft says, for recognizing a retry.
    fileprivate var values: [String?] {
        [name, role?.rawValue, ocn.map { $0?.description ?? "none" }, customer?.description, isDisabled?.description]
    }
}

/// People: accounts of carriers, of their customers and of the registry, subscribers' log-ins and contacts, invitations and
/// passwords.
public final class Accounts: Sendable {
    let records: Records
    let customers: Customers
    let numbers: Numbers
    let rehearsedNumbers: Numbers
    let secrets: Secrets
    let messenger: any Messenger
    let subscriptions = PendingSubscriptions()

    /// `rehearsedNumbers`: Tell what would become of an allocation, and write nothing.
    init(
        records: Records,
        customers: Customers,
        numbers: Numbers,
        rehearsedNumbers: Numbers,
        secrets: Secrets,
        messenger: any Messenger
    ) {
        self.records = records
        self.customers = customers
        self.numbers = numbers
        self.rehearsedNumbers = rehearsedNumbers
        self.secrets = secrets
        self.messenger = messenger
    }

    /// Makes an account. Nobody can log in to it before its holder has set a password, by invitation.
    public func make(
        _ mail: MailAddress,
        _ draft: AccountDraft,
        _ request: RegistryRequest
    ) async -> Answer<Versioned<AccountRecord>> {
        if let ocn = draft.ocn ?? nil { _ = await records.ask(for: records.grounds(against: ocn)) }
        if let customer = draft.customer {
            do throws(FieldError) {
                _ = try await customers.id(of: .id(customer), at: customer.ocn)
            } catch {
                return .rejected(.field(error))
            }
        }
        let put = put(mail, draft, over: nil, records.context(request))
        let answer = await records.run(
            Command<AccountRecord>(key: RegisterKeys.key(mail)) { current, version in
                let decision = put.decide(current: current, version: version)
                guard current != nil else { return decision }
                switch decision {
                case .repeated, .refuse(.requestIDReused): return decision
                case .write, .refuse:
                    // The answer must not depend on whose account has the address.
                    if case .refuse(let refusal) = put.decide(current: nil, version: 0) { return .refuse(refusal) }
                    return .refuse(.addressInUse)
                }
            }
        )
        if case .rejected(.addressInUse) = answer { adviseHolder(of: mail, invitedBy: request.caller) }
        return answer
    }

    /// Tells a person how to accept a carrier's invitation when the address already has an account elsewhere.
    private func adviseHolder(of mail: MailAddress, invitedBy caller: Caller) {
        guard !records.isRehearsal, let ocn = caller.carrier, let account = records.tables.account(mail)?.record,
            account.ocn != ocn, secrets.refuseOften("advice to \(mail.text)") == nil
        else { return }
        let carrier = records.tables.ocn(ocn)?.record.company ?? ocn.description
        messenger.send(.addressInUse(carrier: carrier), to: account.recipient)
    }

    /// Changes what the draft says about an account.
    public func change(
        _ mail: MailAddress,
        _ draft: AccountDraft,
        _ request: RegistryRequest
    ) async -> Answer<Versioned<AccountRecord>> {
        let context = records.context(request)
        if let denial = denial(of: request.caller) { return .rejected(denial) }
        if let ocn = draft.ocn ?? nil { _ = await records.ask(for: records.grounds(against: ocn)) }
        return await manage(mail, by: request.caller) { current, version in
            var put = self.put(mail, draft, over: current, context)
            put.edit = draft.values
            return put.decide(current: current, version: version)
        }
    }

    /// Runs a command on an account that the caller manages. As in `show`, any other account counts as not there.
    func manage(
        _ mail: MailAddress,
        by caller: Caller,
        _ decide: @escaping @Sendable (AccountRecord?, UInt64) -> Decision<AccountRecord>
    ) async -> Answer<Versioned<AccountRecord>> {
        if let denial = denial(of: caller) { return .rejected(denial) }
        return await records.run(
            Command<AccountRecord>(key: RegisterKeys.key(mail)) { [records] current, version in
                guard let current, records.administers(current, caller) else { return .refuse(.notFound) }
                return decide(current, version)
            }
        )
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
        return PutAccount(
            context: context,
            mail: mail,
            name: draft.name ?? current?.name ?? "",
            role: role,
            ocn: ocn,
            ocnRecord: ocn.flatMap { records.tables.ocn($0)?.record },
            customer: customer,
            isDisabled: draft.isDisabled ?? current?.isDisabled ?? false
        )
    }

    /// Removes the passkeys of somebody who has lost them, and logs them out everywhere.
    public func removePasskeys(of mail: MailAddress, _ request: RegistryRequest) async -> Answer<
        Versioned<AccountRecord>
    > {
        let remove = RemovePasskeys(context: records.context(request), id: nil)
        return await manage(mail, by: request.caller, remove.decide)
    }

    /// Forgets whom the carrier's identity provider has logged in with an account, for somebody who has another name there now.
    public func forgetIdentity(of mail: MailAddress, _ request: RegistryRequest) async -> Answer<
        Versioned<AccountRecord>
    > {
        let forget = ForgetIdentity(context: records.context(request))
        return await manage(mail, by: request.caller, forget.decide)
    }

    /// The accounts that a caller looks after, by mail address.
    public func list(visibleTo caller: Caller) -> Answer<[Versioned<AccountRecord>]> {
        if let denial = denial(of: caller) { return .rejected(denial) }
        let visible = records.tables.accounts.filter { records.administers($0.record, caller) }
        return .done(visible, isRepetition: false)
    }

    /// One account; one that the caller does not look after counts as not there.
    public func show(_ mail: MailAddress, visibleTo caller: Caller) -> Answer<Versioned<AccountRecord>> {
        if let denial = denial(of: caller) { return .rejected(denial) }
        guard let account = records.tables.account(mail), records.administers(account.record, caller) else {
            return .rejected(.notFound)
        }
        return .done(account, isRepetition: false)
    }

    /// Why a caller looks after no accounts at all; `nil` for whoever looks after some.
    func denial(of caller: Caller) -> Refusal? {
        let resource = AuthorisationTable.Resource(ocn: caller.ocn)
        guard let denial = records.denial(of: .manageAccounts, caller: caller, resource: resource) else { return nil }
        return records.denial(of: .inviteCustomer, caller: caller, resource: resource) == nil ? nil : denial
    }

    /// Versions of an account's record. For whoever may look at the account, and read histories.
    public func history(
        of mail: MailAddress,
        _ window: HistoryWindow = .first,
        caller: Caller
    ) async -> Answer<TableHistory> {
        if case .rejected(let refusal) = show(mail, visibleTo: caller) { return .rejected(refusal) }
        let reading = TableReading<AccountRecord>(RegisterKeys.key(mail), .readHistory) { .init(ocn: $0?.ocn) }
        return await records.history(reading, window, caller)
    }
}
