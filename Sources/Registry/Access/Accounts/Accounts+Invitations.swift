import Numbering
import Replication
import Wire

/// A newly issued one-time code.
public struct IssuedCode: Sendable {
    public let expiresAt: Timestamp
    /// The code that the inviter passes on to the invitee. The value is `nil` if the code is sent directly to the
    /// invitee. The value is also `nil` if an earlier attempt of the request generated the code, because only that
    /// attempt knew the code.
    public let code: AccessCode?
    /// Whether the code is or was sent to its recipient in a message.
    public var isDelivered = true
    /// Whether an earlier attempt of the request already took effect.
    package var isReplay = false
}

extension Accounts {
    /// Invites an account's user by emailing a code for setting the password.
    package func invite(_ mail: MailAddress, _ request: RegistryRequest) async throws(RequestFailure) -> IssuedCode {
        try refuse(denial(of: request.caller))
        return try await issue(.invitation, for: request, to: .mail(mail, name: "")) { issue in
            try await manage(mail, orPropose: nil, request, issue.decide).map { Issued($0, by: issue) }
        }
    }

    /// Invites a number's subscriber by sending a code to the number by SMS or voice.
    package func inviteSubscriber(of number: TelephoneNumber, _ request: RegistryRequest) async throws(RequestFailure)
        -> IssuedCode
    {
        let resource = AuthorizationTable.Resource(ocn: request.caller.ocn, number: number)
        try records.authorize(.inviteSubscriber, caller: request.caller, resource: resource)
        return try await issue(.invitation, for: request, to: .telephone(number)) { issue in
            let entry: Versioned<NumberRecord> = try await records.run(RegisterKeys.key(number), issue.decide)
            return entry.map { Issued($0, by: issue) }
        }
    }

    /// Sends a password reset code if the account or subscriber exists.
    ///
    /// The response and the work performed are the same whether or not the user or the contact exists. A number without
    /// a password is treated as having no subscriber.
    ///
    /// For a subscriber, `contact` is the verified contact to send the code to, or `nil` for the number itself. An
    /// account's code always goes to its email address. A node that can't send such a message refuses the request.
    /// A retry with the same `id` sends no second code, which would make the first one useless.
    package func requestReset(
        of name: LogInName,
        to contact: ContactKind? = nil,
        id: RequestID? = nil,
        from origin: RequestOrigin
    ) async throws(RequestFailure) {
        guard canSendReset(to: name, contact) else { throw .rejected(.codeUndeliverable) }
        try secrets.refuseOften(.code, name, origin)
        let start = ContinuousClock.now
        // The request runs in the user's name, so a stranger's ID must not be one that the user might choose.
        let derived = id.flatMap { RequestID(Identifier(hashing: "reset \(contact?.rawValue ?? "") \($0)").uuid) }
        let id = derived ?? records.identifiers.requestID()
        let answer = await Answer.of { try await issueReset(of: name, to: contact, id: id) }
        await secrets.pause(since: start)
        guard let failure = answer.failure else { return }
        // Everybody can see a number's carrier, but not whether an account exists.
        if case .number = name, case .otherCompany? = failure.refusal { throw failure }
        if failure.refusal == nil { throw failure }
    }

    /// Issues a password reset code in the user's name. A refusal can reveal whether the user exists.
    private func issueReset(of name: LogInName, to contact: ContactKind?, id: RequestID) async throws(RequestFailure)
        -> IssuedCode
    {
        try await issue(.passwordReset, for: RegistryRequest(id: id, caller: name.claimant)) { issue in
            switch name {
            case .account(let mail):
                let command = Command<AccountRecord>(key: RegisterKeys.key(mail)) { current, version in
                    issue.spoken(by: current?.caller).decide(current: current, version: version)
                }
                return try await records.run(command).map { Issued($0, by: issue) }
            case .number(let number):
                var issue = issue
                issue.contact = contact
                let command = issue
                let entry: Versioned<NumberRecord> = try await records.run(RegisterKeys.key(number), command.decide)
                return entry.map { Issued($0, by: command) }
            }
        }
    }

    /// Whether this node has a provider for the kind of message. The answer doesn't depend on whether the user exists.
    private func canSendReset(to name: LogInName, _ contact: ContactKind?) -> Bool {
        switch (name, contact) {
        case (.account(let mail), _): messenger.reaches(.mail(mail, name: ""))
        case (.number(let number), nil): messenger.reaches(.telephone(number))
        case (.number, .mail): messenger.reaches(.mail(.erased, name: ""))
        case (.number(let number), .telephone): messenger.reaches(.sms(number)) || messenger.reaches(.voice(number))
        }
    }

    /// Generates a one-time code, stores its hash in the record and passes the code to the messenger. `invitee` is an
    /// invitation's recipient.
    private func issue(
        _ purpose: OneTimeCode.Purpose,
        for request: RegistryRequest,
        to invitee: MessageRecipient? = nil,
        put: (IssueAccessCode) async throws -> Versioned<Issued>
    ) async throws(RequestFailure) -> IssuedCode {
        let code = AccessCode(identifiers: records.identifiers)
        let hash = try await secrets.hasher.hash(code.secret)
        var issue = IssueAccessCode(context: records.context(request), purpose: purpose, hash: hash)
        issue.isDeliverable = invitee.map { messenger.reaches($0) } ?? true
        issue.custody = try await records.custody()
        let entry = try await requesting { try await put(issue) }
        let issued = entry.record
        let isDelivered = messenger.deliversCodes && !issued.isOtherCompanys || !issued.mayBeShown
        guard let stored = issued.code, stored.hash == hash else {
            // Another attempt of this request already generated and delivered the code.
            let expires = issued.code?.expiresAt ?? records.now
            return IssuedCode(expiresAt: expires, code: nil, isDelivered: isDelivered, isReplay: true)
        }
        let expires = stored.expiresAt
        let event: NotificationEvent =
            switch purpose {
            case .invitation:
                .invitation(role: issued.role, inviter: request.caller.actor, code: code.text, expires: expires)
            case .passwordReset: .passwordReset(code: code.text, expires: expires)
            case .contact: .accessCode(code: code.text, expires: expires)
            }
        if let recipient = issued.recipient, !issued.isOtherCompanys { messenger.send(event, to: recipient) }
        return IssuedCode(
            expiresAt: expires,
            code: isDelivered ? nil : code,
            isDelivered: isDelivered,
            isReplay: entry.isReplay
        )
    }
}

/// A stored code and its recipient.
private struct Issued {
    let code: OneTimeCode?
    let role: Role
    /// The recipient, or `nil` if the code is unusable and is not sent.
    let recipient: MessageRecipient?
    /// Whether the inviter may see the code.
    let mayBeShown: Bool
    let isOtherCompanys: Bool

    init(_ record: NumberRecord, by issue: IssueAccessCode) {
        let contact = issue.contact.flatMap { record.contacts[$0] }.map { MessageRecipient($0.address) }
        code = record.accessCode
        role = .subscriber
        recipient = issue.purpose == .invitation || record.admitsReset ? contact ?? .telephone(record.number) : nil
        mayBeShown = issue.mayShowCode(of: record)
        isOtherCompanys = issue.custody.otherCompany(of: record.ocn) != nil
    }

    init(_ account: AccountRecord, by issue: IssueAccessCode) {
        code = account.accessCode
        role = account.role
        recipient = account.recipient
        mayBeShown = issue.mayShowCode(of: account)
        isOtherCompanys = issue.custody.otherCompany(of: account) != nil
    }
}

extension IssueAccessCode {
    /// Returns a copy of this command that runs on behalf of the account's holder. The holder's role is known only
    /// after the account's record has been read.
    fileprivate func spoken(by caller: Caller?) -> IssueAccessCode {
        var issue = self
        if let caller { issue.context.caller = caller }
        return issue
    }
}
