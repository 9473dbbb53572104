import Numbering
import Paxos
import Replication
import Wire

/// A session that was just opened.
public struct NewSession: Sendable {
    package let session: Versioned<SessionRecord>
    /// The session's token, which is returned only once.
    public let token: SessionToken
    package let caller: Caller
}

/// The result of entering the correct password.
public enum LogInStep: Sendable {
    case opened(NewSession)
    /// No session is open yet. Pass the token to `Sessions.finishLogIn`.
    case passkeyNeeded(SessionToken)
}

extension Sessions {
    /// Opens a session if the password is correct. Refuses with `.passkeyNeeded` for roles that also require a passkey,
    /// and with `.identityProviderNeeded` if the user's carrier requires login through its identity provider.
    package func logIn(
        _ name: LogInName,
        password: String,
        from origin: RequestOrigin
    ) async throws(RequestFailure) -> NewSession {
        switch try await beginLogIn(name, password: password, from: origin) {
        case .opened(let session): return session
        case .passkeyNeeded: throw .rejected(.passkeyNeeded)
        }
    }

    /// Starts a login that can continue with a passkey.
    ///
    /// Every failure throws `.wrongCredentials` and takes the same work and time, so the response does not reveal
    /// whether an account exists, is disabled or is locked, or whether a number has a password.
    package func beginLogIn(
        _ name: LogInName,
        password: String,
        from origin: RequestOrigin
    ) async throws(RequestFailure) -> LogInStep {
        try secrets.refuseOften(.logIn, name, origin)
        // The attempt could not be counted, and its refusal would look like that of a wrong password.
        if !records.isTimeCertain, records.knownCharter != nil { throw .rejected(.clockOff) }
        switch name {
        case .account(let mail):
            return try await logIn(RegisterKeys.key(mail), nobody: name.claimant, password, origin) {
                (record: AccountRecord) in
                LogInHolder(caller: record.caller, holder: .account(mail), recipients: [record.recipient])
            }
        case .number(let number):
            return try await logIn(RegisterKeys.key(number), nobody: name.claimant, password, origin) {
                (record: NumberRecord) in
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
    ) async throws(RequestFailure) -> LogInStep {
        let start = ContinuousClock.now
        let current = try await records.read(key, as: Record.self)
        let isTooLong = password.utf8.count > PasswordRule.maximumBytes
        let isCorrect = try await secrets.hasher.matches(isTooLong ? "" : password, current?.password) && !isTooLong
        let attempt = LogIn(
            context: records.context(records.ownRequest(of: current.map { describe($0).caller } ?? nobody)),
            comparedHash: current?.password,
            isCorrect: isCorrect
        )
        let entry: Versioned<Record>
        do throws(RequestFailure) {
            if records.cannotCompare(current?.password, of: current) { throw .rejected(.wrongCredentials) }
            // Run this command even for an unknown user, so that the response takes the same time.
            entry = try await records.run(key, attempt.decide)
        } catch {
            guard error.refusal != nil else { throw error }
            await secrets.pause(since: start)
            throw .rejected(.wrongCredentials)
        }
        let holder = describe(entry.record)
        guard isCorrect else {
            if let until = entry.record.passwordAttempts.lockOut(at: records.now) {
                for recipient in holder.recipients {
                    messenger.send(.wrongPasswords(until: until), to: recipient)
                }
            }
            await secrets.pause(since: start)
            throw .rejected(.wrongCredentials)
        }
        guard !identityProviders.isRequired(of: holder.caller) else {
            throw .rejected(.identityProviderNeeded)
        }
        guard policy.passkeyRoles.contains(holder.caller.role) else {
            return .opened(try await openSession(of: entry.record, holder, from: origin, by: .password))
        }
        let step = try await openSession(of: entry.record, holder, from: origin, by: .password, for: .passkey)
        return .passkeyNeeded(step.token)
    }

    /// Opens a session. `method` is how the user authenticated, or `nil` if that is not known. `purpose`
    /// is what the token can be used for; a token for an intermediate login step is valid for only a few minutes.
    func openSession(
        of record: some LogInRecord,
        _ holder: LogInHolder,
        from origin: RequestOrigin,
        by method: LogInMethod?,
        for purpose: SessionToken.Purpose = .session
    ) async throws(RequestFailure) -> NewSession {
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
        return NewSession(session: try await records.run(key, open.decide), token: token, caller: holder.caller)
    }
}

/// The user who is logging in, as sessions and messages identify them.
struct LogInHolder {
    var caller: Caller
    var holder: SessionHolder
    var recipients: [MessageRecipient]
}

extension AccountRecord {
    var recipient: MessageRecipient { .mail(mail, name: name.unlessSealed ?? "") }
}

extension LogInName {
    /// The caller for a request in this name, as far as it is known without the user's record.
    var claimant: Caller {
        switch self {
        case .account(let mail): Caller(role: .carrier, actor: mail.text, account: mail)
        case .number(let number): Caller(role: .subscriber, actor: number.description, number: number)
        }
    }
}
