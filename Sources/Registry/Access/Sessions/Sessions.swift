import Numbering
import Replication
import Wire

/// The result of authenticating a token.
public struct Authentication: Sendable {
    package let caller: Caller
    /// The session ID, or `nil` for an API key.
    public let session: Identifier?
}

/// Authenticates logged-in users and API keys.
public final class Sessions: Sendable {
    let records: Records
    let portOrderBook: PortOrderBook
    let apiKeys: APIKeys
    let secrets: Secrets
    let messenger: any Messenger
    let uses: UseRecorder
    let identityProviders: IdentityProviders
    var policy: SessionPolicy { records.tables.policy.sessions }

    init(
        records: Records,
        portOrderBook: PortOrderBook,
        apiKeys: APIKeys,
        secrets: Secrets,
        messenger: any Messenger,
        uses: UseRecorder,
        identityProviders: IdentityProviders
    ) {
        self.records = records
        self.portOrderBook = portOrderBook
        self.apiKeys = apiKeys
        self.secrets = secrets
        self.messenger = messenger
        self.uses = uses
        self.identityProviders = identityProviders
    }

    /// Authenticates an API key or session token.
    ///
    /// This node uses a quorum read if it does not know the API key or session yet, or if its copy of the owner's
    /// record is older than the API key or session. An API key or session created on one node therefore works on the
    /// other nodes immediately.
    public func authentication(by token: Substring) async throws(AuthenticationError) -> Authentication {
        // A revocation or a change of role applies here once it has replicated to this node. Until then the caller
        // keeps its former rights, because a quorum read would double the cost of every request.
        guard SessionToken.isToken(token) else {
            return Authentication(caller: try await apiKeys.authenticateConfirming(token), session: nil)
        }
        guard let token = SessionToken(token), let session = await session(token.id), token.matches(session.record)
        else { throw .unknownToken }
        let now = records.now
        switch session.record.standing(at: now, policy: policy) {
        case .open: break
        case .expired: throw .expired
        case .ended: throw .revoked
        }
        guard let caller = await holder(of: session.record, at: now) else { throw .revoked }
        uses.note(session, by: caller, at: now, every: policy.lastUseInterval)
        return Authentication(caller: records.bounded(caller), session: token.id)
    }

    /// Authenticates a request. Before a change, it also confirms an administrator's boundary, and starts sealing.
    package func authentication(by token: Substring, isWrite: Bool) async throws(AuthenticationError) -> Authentication
    {
        let found = try await authentication(by: token)
        guard isWrite, records.isShared else { return found }
        let caller = await records.confirmingBoundary(of: found.caller)
        await records.startSealing()
        return Authentication(caller: caller, session: found.session)
    }

    private func session(_ id: Identifier) async -> Versioned<SessionRecord>? {
        if let known = records.tables.session(id) { return known }
        guard let found = try? await records.latest(RegisterKeys.key(session: id), as: SessionRecord.self) else {
            return nil
        }
        records.take(found)
        return found
    }

    /// Returns a session's caller, or `nil` if the user has ended the session elsewhere.
    private func holder(of session: SessionRecord, at now: Timestamp) async -> Caller? {
        switch session.holder {
        case .account(let mail):
            let known = records.tables.account(mail)?.record
            if let known, known.sessionGeneration >= session.generation {
                guard known.holds(session, at: now), await isBacked(session, known) else { return nil }
                return known.caller
            }
            guard let found = try? await records.latest(RegisterKeys.key(mail), as: AccountRecord.self) else {
                return nil
            }
            records.take(found)
            guard found.record.holds(session, at: now), await isBacked(session, found.record) else { return nil }
            return found.record.caller
        case .number(let number, let gusi):
            let key = RegisterKeys.key(number)
            var record = records.local(key, as: NumberRecord.self)?.record
            if record?.gusi != gusi || record?.sessionGeneration ?? 0 < session.generation {
                record = try? await records.read(key, as: NumberRecord.self)
            }
            // A port that names a customer ends the session when it is due, which can be before it is stored.
            guard let record = record.map({ portOrderBook.locallySettled($0, at: now) }), record.gusi == gusi else {
                return nil
            }
            return record.holds(session, at: now) ? record.subscriber : nil
        }
    }

    // MARK: - Managing the caller's sessions

    /// Returns the caller's open sessions from the local replica, oldest first.
    package func list(of caller: Caller) throws(RequestFailure) -> [Versioned<SessionRecord>] {
        let resource = AuthorizationTable.Resource(ocn: caller.ocn, number: caller.number, account: caller.account)
        try records.authorize(.manageSessions, caller: caller, resource: resource)
        let now = records.now
        let generation: UInt32?
        switch caller.logInName {
        case .account(let mail): generation = records.tables.account(mail)?.record.sessionGeneration
        case .number(let number):
            generation = records.local(RegisterKeys.key(number), as: NumberRecord.self)?.record.sessionGeneration
        case nil: generation = nil
        }
        return records.tables.sessions {
            records.denial(of: .manageSessions, caller: caller, resource: $0.resource) == nil
        }.filter { entry in
            entry.record.standing(at: now, policy: policy) == .open && !entry.record.isStep
                && entry.record.generation == generation
        }
    }

    /// Logs out of one session.
    @discardableResult
    package func end(_ id: Identifier, _ request: RegistryRequest) async throws(RequestFailure)
        -> Versioned<SessionRecord>
    {
        let end = EndSession(context: records.context(request))
        let key = RegisterKeys.key(session: id)
        return try await records.run(key, end.decide)
    }

    /// Logs out of all sessions with a single change to the user's record. Other nodes apply the change shortly
    /// afterward.
    package func endAll(_ request: RegistryRequest) async throws(RequestFailure) {
        let end = EndAllSessions(context: records.context(request))
        switch request.caller.logInName {
        case .account(let mail):
            let _: Versioned<AccountRecord> = try await records.run(RegisterKeys.key(mail), end.decide)
        case .number(let number):
            let _: Versioned<NumberRecord> = try await records.run(RegisterKeys.key(number), end.decide)
        case nil:
            throw .rejected(.denied(.outsideScopes(.manageSessions)))
        }
    }
}

extension LogInRecord {
    /// Whether a session that was opened for this record is still valid.
    fileprivate func holds(_ session: SessionRecord, at now: Timestamp) -> Bool {
        session.generation == sessionGeneration && admitsLogIn(at: now)
    }
}
