import Numbering
import Paxos
import Replication
import Wire

extension Accounts {
    /// Sets a password with a code that was sent to the user, either to accept an invitation or to reset a password.
    ///
    /// A wrong code counts toward the limit on attempts. `.wrongCode` does not reveal whether the code or the user
    /// exists.
    package func setPassword(
        of name: LogInName,
        code text: String,
        to password: String,
        from origin: RequestOrigin
    ) async throws(RequestFailure) {
        try refuse(PasswordRule.refusal(of: password, for: name))
        try secrets.refuseOften(.code, name, origin)
        // A malformed code is treated as a wrong code.
        let shown = AccessCode(text)?.secret ?? ""
        try await setPassword(of: name, proof: .accessCode, shown: shown, to: password, caller: nil)
    }

    /// Changes the caller's password, after checking the current password. The change ends all of the caller's
    /// sessions, including the current session.
    package func changePassword(
        from present: String,
        to password: String,
        by caller: Caller,
        from origin: RequestOrigin
    ) async throws(RequestFailure) {
        guard let name = caller.logInName else {
            throw .rejected(.denied(.outsideScopes(.setPassword)))
        }
        let resource = AuthorizationTable.Resource(ocn: caller.ocn, number: caller.number, account: caller.account)
        try records.authorize(.setPassword, caller: caller, resource: resource)
        try refuse(PasswordRule.refusal(of: password, for: name))
        try secrets.refuseOften(.logIn, name, origin)
        try await setPassword(of: name, proof: .password, shown: present, to: password, caller: caller)
    }

    /// Calls `handler` when this node first learns that a system administrator's password was reset with a code.
    ///
    /// Call this method before `Registry.start`, so that the tables don't have the reset yet when it is reported.
    package func observeAdministratorResets(_ handler: @escaping @Sendable (AccountRecord) -> Void) {
        records.registers.observe(kinds: [RegisterKind.account.letter]) { [tables = records.tables] key, accepted in
            guard let account = AccountRecord(content: accepted.version.content), account.role == .systemAdministrator,
                !account.provenance.isResealed, !AccountMove.isInFlight(key, accepted.version),
                let time = account.passwordResetAt
            else { return }
            // The node that takes the request may enter it into its tables first, and the others may skip its version.
            let isThisVersion = account.provenance.operation == .setPassword && account.updatedAt == time
            if isThisVersion || tables.account(account.mail)?.record.passwordResetAt != time { handler(account) }
        }
    }

    private func setPassword(
        of name: LogInName,
        proof: SetPassword.Proof,
        shown: String,
        to password: String,
        caller: Caller?
    ) async throws(RequestFailure) {
        switch name {
        case .account(let mail):
            try await setPassword(RegisterKeys.key(mail), proof, shown, to: password) { (record: AccountRecord?) in
                (caller ?? record?.caller ?? name.claimant, record.map { [$0.recipient] } ?? [])
            }
        case .number(let number):
            try await setPassword(RegisterKeys.key(number), proof, shown, to: password) { (record: NumberRecord?) in
                (caller ?? record?.subscriber ?? name.claimant, record?.recipients ?? [])
            }
        }
    }

    private func setPassword<Record: StoredRecord & LogInRecord>(
        _ key: RegisterKey,
        _ proof: SetPassword.Proof,
        _ shown: String,
        to password: String,
        describe: (Record?) -> (caller: Caller, recipients: [MessageRecipient])
    ) async throws(RequestFailure) {
        let start = ContinuousClock.now
        let current = try await records.read(key, as: Record.self)
        let compared = proof == .accessCode ? current?.accessCode?.hash : current?.password
        var newHash: [UInt8] = []
        let isCorrect = try await secrets.hasher.matches(shown, compared)
        if isCorrect { newHash = try await secrets.hasher.hash(password) }
        let command = SetPassword(
            context: records.context(records.ownRequest(of: describe(current).caller)),
            proof: proof,
            comparedHash: compared,
            isCorrect: isCorrect,
            newHash: newHash
        )
        do throws(RequestFailure) {
            if records.cannotCompare(compared, of: current) { throw .rejected(proof.refusal) }
            let entry: Versioned<Record> = try await records.run(key, command.decide)
            if isCorrect, entry.record.password == newHash {
                for recipient in describe(entry.record).recipients { messenger.send(.passwordChanged, to: recipient) }
                return
            }
        } catch {
            guard error.refusal != nil else { throw error }
        }
        await secrets.pause(since: start)
        throw .rejected(proof.refusal)
    }
}

extension Caller {
    /// The caller's login name; `nil` for API keys.
    package var logInName: LogInName? {
        guard keyID == nil else { return nil }
        return account.map { .account($0) } ?? number.map { .number($0) }
    }
}
