import Numbering
import Replication
import Wire

/// A one-time code that was just made for somebody.
public struct IssuedCode: Sendable {
    public let expiresAt: Timestamp
    /// For whoever invites, to hand it over; `nil` when it is delivered, and when an earlier attempt of the request made
    /// the code, which was known to that attempt only.
    public let code: AccessCode?
    /// Whether it goes, or went, to whom it is for by a message.
    public var isDelivered = true
}

extension Accounts {
    /// Asks somebody in: a code by mail, with which the account's holder sets the password.
    public func invite(_ mail: MailAddress, _ request: RegistryRequest) async -> Answer<IssuedCode> {
        if let denial = denial(of: request.caller) { return .rejected(denial) }
        return await issue(.invitation, for: request, to: .mail(mail, name: "")) { issue in
            await manage(mail, by: request.caller, issue.decide).map { Issued($0.record, by: issue) }
        }
    }

    /// Asks a number's subscriber in: a code by SMS or voice to the number itself.
    public func inviteSubscriber(of number: TelephoneNumber, _ request: RegistryRequest) async -> Answer<IssuedCode> {
        let resource = AuthorisationTable.Resource(ocn: request.caller.ocn, number: number)
        if let denial = records.denial(of: .inviteSubscriber, caller: request.caller, resource: resource) {
            return .rejected(denial)
        }
        return await issue(.invitation, for: request, to: .telephone(number)) { issue in
            let answer: Answer<Versioned<NumberRecord>> = await records.run(RegisterKeys.key(number), issue.decide)
            return answer.map { Issued($0.record, by: issue) }
        }
    }

    /// Sends a code to whoever has forgotten the password, if there is such a holder.
    ///
    /// The answer, and the work behind it, is the same whether there is or not, and whether there is such a contact. A
    /// number without a password has no such holder.
    ///
    /// `contact`: where a number's subscriber wants the code, a verified contact; `nil` for the number itself. Accounts
    /// have their mail address alone.
    public func requestReset(
        of name: LogInName,
        to contact: ContactKind? = nil,
        from origin: RequestOrigin
    ) async -> Answer<Void> {
        if let until = secrets.refuseOften(.code, name, origin) { return .rejected(.rateLimited(until: until)) }
        let start = ContinuousClock.now
        let answer: Answer<IssuedCode>
        switch name {
        case .account(let mail):
            let caller = Caller(role: .carrier, actor: mail.text, account: mail)
            answer = await issue(.passwordReset, for: records.ownRequest(of: caller)) { issue in
                await records.run(
                    Command<AccountRecord>(key: RegisterKeys.key(mail)) { current, version in
                        issue.spoken(by: current?.caller).decide(current: current, version: version)
                    }
                ).map { Issued($0.record, by: issue) }
            }
        case .number(let number):
            let caller = Caller(role: .subscriber, actor: number.description, number: number)
            answer = await issue(.passwordReset, for: records.ownRequest(of: caller)) { issue in
                var issue = issue
                issue.contact = contact
                let command = issue
                let issued: Answer<Versioned<NumberRecord>> =
                    await records.run(RegisterKeys.key(number), command.decide)
                return issued.map { Issued($0.record, by: command) }
            }
        }
        await secrets.pause(since: start)
        return switch answer {
        case .done, .rejected: .done((), isRepetition: false)
        case .unknown: .unknown
        case .unavailable(let reason): .unavailable(reason)
        case .unreadable: .unreadable
        }
    }

    /// Makes a code, has it put into its record, and hands it to the messenger.
    ///
    /// `invitee`: Where an invitation goes.
    private func issue(
        _ purpose: OneTimeCode.Purpose,
        for request: RegistryRequest,
        to invitee: MessageRecipient? = nil,
        put: (IssueAccessCode) async -> Answer<Issued>
    ) async -> Answer<IssuedCode> {
        let code = AccessCode(identifiers: records.identifiers)
        let hash: [UInt8]
        do throws(PasswordHasher.Overload) {
            hash = try await secrets.hasher.hash(code.secret)
        } catch {
            return .unavailable(.overloaded)
        }
        var issue = IssueAccessCode(context: records.context(request), purpose: purpose, hash: hash)
        issue.isDeliverable = invitee.map { messenger.reaches($0) } ?? true
        let answer = await put(issue)
        guard case .done(let issued, _) = answer else {
            return answer.map { _ in IssuedCode(expiresAt: .epoch, code: nil) }
        }
        let isDelivered = messenger.deliversCodes || !issued.mayBeShown
        guard let stored = issued.code, stored.hash == hash else {
            // Another attempt of this request made the code, and handed it over.
            let expires = issued.code?.expiresAt ?? records.now
            return .done(
                IssuedCode(expiresAt: expires, code: nil, isDelivered: isDelivered),
                isRepetition: true
            )
        }
        let expires = stored.expiresAt
        let event: NotificationEvent =
            switch purpose {
            case .invitation:
                .invitation(role: issued.role, inviter: request.caller.actor, code: code.text, expires: expires)
            case .passwordReset: .passwordReset(code: code.text, expires: expires)
            case .contact: .accessCode(code: code.text, expires: expires)
            }
        if let recipient = issued.recipient { messenger.send(event, to: recipient) }
        return answer.map { _ in
            IssuedCode(expiresAt: expires, code: isDelivered ? nil : code, isDelivered: isDelivered)
        }
    }
}

/// A code as its record has it, and whom it is for.
private struct Issued {
    let code: OneTimeCode?
    let role: Role
    /// `nil` when the code opens nothing and is not sent.
    let recipient: MessageRecipient?
    /// Whether the inviter may see the code.
    let mayBeShown: Bool

    init(_ record: NumberRecord, by issue: IssueAccessCode) {
        let contact = issue.contact.flatMap { record.contacts[$0] }.map { MessageRecipient($0.address) }
        code = record.accessCode
        role = .subscriber
        recipient = issue.purpose == .invitation || record.admitsReset ? contact ?? .telephone(record.number) : nil
        mayBeShown = issue.mayShowCode(of: record)
    }

    init(_ account: AccountRecord, by issue: IssueAccessCode) {
        code = account.accessCode
        role = account.role
        recipient = account.recipient
        mayBeShown = issue.mayShowCode(of: account)
    }
}

extension IssueAccessCode {
    /// The same, asked for in the name of the account's holder, whose role only the record tells.
    fileprivate func spoken(by caller: Caller?) -> IssueAccessCode {
        var issue = self
        if let caller { issue.context.caller = caller }
        return issue
    }
}
