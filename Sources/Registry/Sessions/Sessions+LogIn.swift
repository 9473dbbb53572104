import Numbering
import Paxos
import Replication
import Wire

/// A session that was just opened.
public struct NewSession: Sendable {
    public let session: Versioned<SessionRecord>
    /// The session's token, which is returned only once.
    public let token: SessionToken
    public let caller: Caller
}

/// The result of entering the correct password.
public enum LogInStep: Sendable {
    case opened(NewSession)
    /// No session is open yet. Pass the token to `Sessions.finishLogIn`.
    case passkeyNeeded(SessionToken)
}

extension Sessions {
    /// Opens a session if the password is correct. Returns `.passkeyNeeded` for roles that also require a passkey, and
    /// `.identityProviderNeeded` if the user's carrier requires login through its identity provider.
    public func logIn(
        _ name: LogInName,
        password: String,
        from origin: RequestOrigin
    ) async -> Answer<NewSession> {
        await beginLogIn(name, password: password, from: origin).flatMap { step in
            switch step {
            case .opened(let session): .done(session, isReplay: false)
            case .passkeyNeeded: .rejected(.passkeyNeeded)
            }
        }
    }

    /// Starts a login that can continue with a passkey.
    ///
    /// Every failure returns `.wrongCredentials` and takes the same work and time, so the response does not reveal
    /// whether an account exists, is disabled or is locked, or whether a number has a password.
    public func beginLogIn(
        _ name: LogInName,
        password: String,
        from origin: RequestOrigin
    ) async -> Answer<LogInStep> {
        if let until = secrets.refuseOften(.logIn, name, origin) { return .rejected(.rateLimited(until: until)) }
        // The attempt could not be counted, and its refusal would look like that of a wrong password.
        if !records.isTimeCertain, records.knownCharter != nil { return .rejected(.clockOff) }
        switch name {
        case .account(let mail):
            return await logIn(
                RegisterKeys.key(mail),
                nobody: Caller(role: .carrier, actor: mail.text, account: mail),
                password,
                origin
            ) { (record: AccountRecord) in
                LogInHolder(caller: record.caller, holder: .account(mail), recipients: [record.recipient])
            }
        case .number(let number):
            return await logIn(
                RegisterKeys.key(number),
                nobody: Caller(role: .subscriber, actor: number.description, number: number),
                password,
                origin
            ) { (record: NumberRecord) in
                LogInHolder(
                    caller: record.subscriber,
                    holder: .number(number, gusi: record.gusi),
                    recipients: record.recipients
                )
            }
        }
    }

    private func logIn<Record: StoredRecord & LogInRecord>(
        _ key: RegisterKey,
        nobody: Caller,
        _ password: String,
        _ origin: RequestOrigin,
        describe: (Record) -> LogInHolder
    ) async -> Answer<LogInStep> {
        await .of {
            let start = ContinuousClock.now
            let current = try await records.read(key, as: Record.self)
            let isTooLong = password.utf8.count > PasswordRule.maximumBytes
            let isCorrect = try await secrets.hasher.matches(isTooLong ? "" : password, current?.password) && !isTooLong
            let attempt = LogIn(
                context: records.context(records.ownRequest(of: current.map { describe($0).caller } ?? nobody)),
                comparedHash: current?.password,
                isCorrect: isCorrect
            )
            // Run this command even for an unknown user, so that the response takes the same time.
            switch await records.run(key, attempt.decide) as Answer<Versioned<Record>> {
            case .done(let entry, _):
                let holder = describe(entry.record)
                guard isCorrect else {
                    if let until = entry.record.passwordAttempts.lockOut(at: records.now) {
                        for recipient in holder.recipients {
                            messenger.send(.wrongPasswords(until: until), to: recipient)
                        }
                    }
                    await secrets.pause(since: start)
                    return .rejected(.wrongCredentials)
                }
                guard !identityProviders.isRequired(of: holder.caller) else {
                    return .rejected(.identityProviderNeeded)
                }
                guard policy.passkeyRoles.contains(holder.caller.role) else {
                    return await openSession(of: entry.record, holder, from: origin, by: .password).map { .opened($0) }
                }
                return await openSession(of: entry.record, holder, from: origin, by: .password, for: .passkey)
                    .map { .passkeyNeeded($0.token) }
            case .rejected:
                await secrets.pause(since: start)
                return .rejected(.wrongCredentials)
            case .unknown: return .unknown
            case .unavailable(let reason): return .unavailable(reason)
            case .unreadable: return .unreadable
            }
        }
    }

    /// Opens a session. `method` is how the user authenticated, or `nil` if an older node handled the login. `purpose`
    /// is what the token can be used for; a token for an intermediate login step is valid for only a few minutes.
    func openSession(
        of record: some LogInRecord,
        _ holder: LogInHolder,
        from origin: RequestOrigin,
        by method: LogInMethod?,
        for purpose: SessionToken.Purpose = .session
    ) async -> Answer<NewSession> {
        let token = SessionToken(id: records.identifiers.recordID(at: records.now), identifiers: records.identifiers)
        let isStep = if case .session = purpose { false } else { true }
        let open = OpenSession(
            context: records.context(records.ownRequest(of: holder.caller)),
            id: token.id,
            holder: holder.holder,
            tokenHash: token.hash(for: purpose),
            generation: record.sessionGeneration,
            client: origin.client,
            method: method,
            network: origin.network,
            isStep: isStep,
            policy: isStep ? policy.ofStep : policy
        )
        let key = RegisterKeys.key(session: token.id)
        let answer = await records.run(key, open.decide)
        return answer.map { NewSession(session: $0, token: token, caller: holder.caller) }
    }
}

/// The user who is logging in, as sessions and messages identify them.
struct LogInHolder {
    var caller: Caller
    var holder: SessionHolder
    var recipients: [MessageRecipient]
}

extension AccountRecord {
    var recipient: MessageRecipient { .mail(mail, name: name) }
}
