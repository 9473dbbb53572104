import Numbering
import Replication
import Wire

/// Login with a passkey, either alone or after a password.
extension Sessions {
    /// Opens a session from a passkey signature with user verification. No login name is needed.
    ///
    /// `secret` is the value that the challenge was derived from.
    package func logIn(
        with answer: PasskeyAnswer,
        challengedBy secret: String,
        from origin: RequestOrigin
    ) async throws(RequestFailure) -> NewSession {
        try secrets.refuseOften(.logIn, from: origin)
        // The local tables may lag briefly. The lag is acceptable because users do not log in with a passkey
        // immediately after creating it.
        guard let known = records.tables.accounts.all(in: .withPasskey(answer.id)).first else {
            throw .rejected(.wrongCredentials)
        }
        return try await open(known.record.mail, origin, by: .passkey) { account in
            account.passkey(answer.id).map { isRight(answer, by: $0, secret, isVerified: true) } ?? false
        }
    }

    /// Completes a login with a passkey after a correct password. User verification is not required again.
    ///
    /// `text` is the token from `LogInStep.passkeyNeeded`, and the passkey challenge was derived from the same token.
    package func finishLogIn(
        _ text: String,
        with answer: PasskeyAnswer,
        from origin: RequestOrigin
    ) async throws(RequestFailure) -> NewSession {
        guard let (step, mail) = await step(text, .passkey) else { throw .rejected(.wrongCredentials) }
        let opened = try await open(mail, origin, by: .passkey) { account in
            account.sessionGeneration == step.generation
                && account.passkey(answer.id).map { isRight(answer, by: $0, text, isVerified: false) } ?? false
        }
        await end(step)
        return opened
    }

    /// Returns the user's account after a correct password, or `nil` if the password step of the login has expired.
    package func account(afterPassword text: String) async -> AccountRecord? {
        guard let (step, mail) = await step(text, .passkey),
            let account = try? await records.read(RegisterKeys.key(mail), as: AccountRecord.self),
            account.sessionGeneration == step.generation
        else { return nil }
        return account
    }

    /// Enrolls a passkey after a correct password, and opens the session. Every passkey but the first needs the user's
    /// recovery code.
    package func finishLogIn(
        _ text: String,
        adding passkey: NewPasskey,
        recoveryCode: String? = nil,
        from origin: RequestOrigin
    ) async throws(RequestFailure) -> NewSession {
        guard let (step, mail) = await step(text, .passkey), let account = await account(afterPassword: text) else {
            throw .rejected(.wrongCredentials)
        }
        let proof = recoveryCode.map { AddPasskey.Proof.recoveryCode(Self.hash(ofRecoveryCode: $0)) } ?? .password
        try await add(passkey, challengedBy: text, proof: proof, records.ownRequest(of: account.caller))
        await end(step)
        return try await open(mail, origin, by: .passkey) { $0.passkey(passkey.answer.id) != nil }
    }

    // MARK: - Managing passkeys

    /// Adds a passkey to the caller's account.
    @discardableResult
    package func add(
        _ passkey: NewPasskey,
        challengedBy secret: String,
        proof: AddPasskey.Proof = .session,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> Versioned<AccountRecord> {
        guard let mail = request.caller.account else { throw .rejected(.denied(.otherAccount)) }
        let now = records.now
        let isGood = passkey.answer.isGood(
            for: .making,
            domain: passkey.domain,
            challenge: { PasskeyChallenge.isRight($0, secret, at: now) },
            isVerified: false
        )
        guard isGood, passkey.answer.hasOwnID, PasskeyAnswer.isKnown(publicKey: passkey.publicKey) else {
            throw .rejected(.wrongCredentials)
        }
        let add = AddPasskey(
            context: records.context(request),
            passkey: Passkey(
                id: passkey.answer.id,
                publicKey: passkey.publicKey,
                domain: passkey.domain,
                name: passkey.name,
                createdAt: now
            ),
            proof: proof
        )
        return try await records.run(RegisterKeys.key(mail), add.decide)
    }

    /// Removes one of the caller's passkeys.
    package func removePasskey(_ id: [UInt8], _ request: RegistryRequest) async throws(RequestFailure)
        -> Versioned<AccountRecord>
    {
        guard let mail = request.caller.account else { throw .rejected(.denied(.otherAccount)) }
        let remove = RemovePasskeys(context: records.context(request), id: id)
        return try await records.run(RegisterKeys.key(mail), remove.decide)
    }

    // MARK: - Details

    private func isRight(_ answer: PasskeyAnswer, by passkey: Passkey, _ secret: String, isVerified: Bool) -> Bool {
        let now = records.now
        return answer.isGood(
            for: .signing,
            domain: passkey.domain,
            challenge: { PasskeyChallenge.isRight($0, secret, at: now) },
            isVerified: isVerified
        ) && answer.isSigned(by: passkey)
    }

    /// Opens a session for an account, based on a quorum read of its record.
    func open(
        _ mail: MailAddress,
        _ origin: RequestOrigin,
        by method: LogInMethod?,
        if isRight: (AccountRecord) -> Bool
    ) async throws(RequestFailure) -> NewSession {
        let entry = try await records.latest(RegisterKeys.key(mail), as: AccountRecord.self)
        guard let account = entry?.record, account.admitsLogIn(at: records.now), isRight(account) else {
            throw .rejected(.wrongCredentials)
        }
        let holder = LogInHolder(caller: account.caller, holder: .account(mail), recipients: [])
        let isByProvider = if case .identityProvider = method { true } else { false }
        guard isByProvider || !identityProviders.isRequired(of: account.caller) else {
            throw .rejected(.identityProviderNeeded)
        }
        return try await openSession(of: account, holder, from: origin, by: method)
    }

    /// Returns an intermediate login step and its account, if the step is still valid.
    func step(_ text: String, _ purpose: SessionToken.Purpose) async -> (SessionRecord, MailAddress)? {
        guard let token = SessionToken(text[...]),
            let found = try? await records.latest(RegisterKeys.key(session: token.id), as: SessionRecord.self),
            token.matches(found.record, for: purpose), found.record.standing(at: records.now, policy: policy) == .open,
            case .account(let mail) = found.record.holder
        else { return nil }
        return (found.record, mail)
    }

    /// Ends an intermediate login step, so that the step's token cannot be used again.
    func end(_ step: SessionRecord) async {
        guard case .account(let mail) = step.holder else { return }
        _ = try? await end(step.id, records.ownRequest(of: LogInName.account(mail).claimant))
    }
}

/// A passkey that a device has just made.
public struct NewPasskey: Sendable {
    public var answer: PasskeyAnswer
    /// A SubjectPublicKeyInfo in DER.
    public var publicKey: [UInt8]
    /// The domain that the device created the passkey for.
    public var domain: String
    /// The name that the user gave the passkey.
    public var name: String

    public init(answer: PasskeyAnswer, publicKey: [UInt8], domain: String, name: String) {
        self.answer = answer
        self.publicKey = publicKey
        self.domain = domain
        self.name = name
    }
}

extension AccountRecord {
    fileprivate func passkey(_ id: [UInt8]) -> Passkey? { passkeys.first { $0.id == id } }
}
