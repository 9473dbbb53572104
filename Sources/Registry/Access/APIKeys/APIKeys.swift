import Crypto
import Numbering
import Replication
import Wire

/// The settings for a new API key.
public struct APIKeyDraft: Hashable, Sendable {
    public var name: String
    public var role: Role
    public var ocn: OCN?
    /// The API key's scopes. If `nil`, the key gets every scope that both its role and the caller's own scopes permit,
    /// except `eraseData` and `readRoutes`.
    public var scopes: [Numbering.Operation]?
    /// The expiration time. If `nil`, the new API key expires when the caller's own API key does, which may be never.
    public var expiresAt: Timestamp?

    public init(
        name: String,
        role: Role,
        ocn: OCN?,
        scopes: [Numbering.Operation]? = nil,
        expiresAt: Timestamp? = nil
    ) {
        self.name = name
        self.role = role
        self.ocn = ocn
        self.scopes = scopes
        self.expiresAt = expiresAt
    }
}

/// A newly created API key.
public struct NewAPIKey: Sendable {
    package let key: Versioned<APIKeyRecord>
    /// The new API key's token. The value is `nil` if an earlier attempt of the request created the API key, because
    /// only that attempt knew the token.
    public internal(set) var token: APIKeyToken?
    /// The proposal that must be approved before the key exists and its token works.
    package var proposal: String?

    package var isReplay: Bool { key.isReplay }
}

/// Manages API keys, which let programs act for a carrier or the registry.
public final class APIKeys: Sendable {
    let records: Records
    let uses: UseRecorder

    init(records: Records, uses: UseRecorder) {
        self.records = records
        self.uses = uses
    }

    /// Creates an API key. The key's ID is derived from the request ID, so a retry does not create a second API key.
    package func make(_ draft: APIKeyDraft, _ request: RegistryRequest) async throws(RequestFailure) -> NewAPIKey {
        let seed = SHA256.hash(data: Array("api-key \(request.caller.principal) \(request.id)".utf8))
        let token = APIKeyToken(id: Base32.encode(Array(seed).prefix(10)), identifiers: records.identifiers)
        let key = BootstrapKey(token, identifiers: records.identifiers)
        // A proposal must keep the scopes that it shows, even if its author gains more before it is approved.
        var proposed = draft
        proposed.scopes = draft.scopes ?? widestScopes(draft.role, caller: request.caller)
        proposed.expiresAt = draft.expiresAt ?? request.caller.credential.expiresAt
        let command = try await records.guardingAccess(
            adding(key, draft, request.proposing),
            by: request.caller,
            carrier: { $0.ocn }
        )
        var made = try await add(command, or: .addKey(key, proposed), request)
        // Another attempt of this request may have created the API key first, with a different secret.
        made.token = token.matches(made.key.record) ? token : nil
        return made
    }

    func adding(_ key: BootstrapKey, _ draft: APIKeyDraft, _ request: RegistryRequest) -> Command<APIKeyRecord> {
        let put = PutAPIKey(
            context: records.context(request),
            id: key.id,
            name: draft.name,
            role: draft.role,
            ocn: draft.ocn,
            salt: key.salt,
            secretHash: key.secretHash,
            scopes: draft.scopes ?? widestScopes(draft.role, caller: request.caller),
            expiresAt: draft.expiresAt ?? request.caller.credential.expiresAt
        )
        return Command(key: RegisterKeys.key(madeAPIKey: key.id), decide: put.decide)
    }

    /// Creates an API key. If that needs approval, returns the key as it will be, because nobody can give out its token later.
    func add(_ command: Command<APIKeyRecord>, or change: ProposedChange, _ request: RegistryRequest)
        async throws(RequestFailure) -> NewAPIKey
    {
        do throws(RequestFailure) {
            return NewAPIKey(key: try await records.run(command, orPropose: change, request))
        } catch {
            guard case .approvalNeeded(let id)? = error.refusal, case .write(var key) = command.decide(nil, 0),
                let proposal = records.tables.companies.proposal(id)?.record
            else { throw error }
            if case .addKey(let stored, _)? = try? ProposedChange(proposal.request) {
                (key.salt, key.secretHash) = (stored.salt, stored.secretHash)
            }
            return NewAPIKey(key: Versioned(key, version: 0), proposal: id)
        }
    }

    private func widestScopes(_ role: Role, caller: Caller) -> [Numbering.Operation] {
        Numbering.Operation.allCases.filter { $0.isDefaultScope(of: role) && caller.hasScope($0) }
    }

    /// Updates an API key's name, scopes or expiration. `nil` leaves a value unchanged, and `.some(nil)` removes
    /// `expiresAt`.
    @discardableResult
    package func change(
        _ id: String,
        name: String?,
        scopes: [Numbering.Operation]?,
        expiresAt: Timestamp??,
        _ request: RegistryRequest
    ) async throws(RequestFailure) -> Versioned<APIKeyRecord> {
        let request = request.proposing
        let context = records.context(request)
        let edit: [String?] = [
            name, scopes.map { Set($0.map(\.rawValue)).sorted().joined(separator: ",") },
            expiresAt.map { $0?.description ?? "never" },
        ]
        let update = try command(id, request.caller) { current, version in
            var put = PutAPIKey(
                context: context,
                id: current.id,
                name: name?.unlessPlaceholder ?? current.name,
                role: current.role,
                ocn: current.ocn,
                salt: current.salt,
                secretHash: current.secretHash,
                scopes: scopes ?? current.scopes,
                expiresAt: expiresAt ?? current.expiresAt
            )
            put.edit = edit
            return put.decide(current: current, version: version)
        }
        let change = ProposedChange.updateKey(id, name: name, scopes: scopes, expiresAt: expiresAt)
        return try await records.run(update, orPropose: change, request)
    }

    /// Returns a command on an existing API key that the caller manages.
    func command(
        _ id: String,
        _ caller: Caller,
        decide: @escaping @Sendable (APIKeyRecord, UInt64) -> Decision<APIKeyRecord>
    ) throws(RequestFailure) -> Command<APIKeyRecord> {
        try records.authorize(.manageAPIKeys, caller: caller, resource: .init(ocn: caller.ocn))
        guard let key = RegisterKeys.key(apiKey: id) else { throw .rejected(.notFound) }
        return Command<APIKeyRecord>(key: key) { [records] current, version in
            // As in `show`, an API key that the caller may not see is reported as not found.
            guard let current,
                records.administers(current, caller)
            else { return .refuse(.notFound) }
            return decide(current, version)
        }
    }

    /// Returns an API key with the revocation and the expiration that its makers impose on it.
    private func effective(_ key: Versioned<APIKeyRecord>) -> Versioned<APIKeyRecord> {
        var record = key.record.settled(under: records.tables.end(ofAPIKey:))
        // The last writer of a key that only ended with its maker must not appear as `revokedBy`.
        if record.revokedAt != key.record.revokedAt { record.provenance.actor = "" }
        record.expiresAt = record.expiration(under: records.tables.end(ofAPIKey:))
        return Versioned(record, version: key.version)
    }

    /// Returns the API keys that a caller may see, sorted by ID.
    package func list(visibleTo caller: Caller) throws(RequestFailure) -> [Versioned<APIKeyRecord>] {
        try records.authorize(.manageAPIKeys, caller: caller, resource: .init(ocn: caller.ocn))
        let visible = records.tables.apiKeys.filter { records.administers($0.record, caller) }
        return visible.map(effective)
    }

    /// Returns an API key. A key that the caller cannot see is reported as not found.
    package func show(_ id: String, visibleTo caller: Caller) throws(RequestFailure) -> Versioned<APIKeyRecord> {
        try records.authorize(.manageAPIKeys, caller: caller, resource: .init(ocn: caller.ocn))
        guard let key = records.tables.apiKey(id),
            records.administers(key.record, caller)
        else { throw .rejected(.notFound) }
        return effective(key)
    }

    /// Returns an API key's history. The caller must be allowed to manage the key and to read histories.
    package func history(
        of id: String,
        _ window: HistoryWindow = .first,
        caller: Caller
    ) async throws(RequestFailure) -> RecordHistory {
        _ = try show(id, visibleTo: caller)
        guard let key = RegisterKeys.key(apiKey: id) else { throw .rejected(.notFound) }
        return try await records.history(at: key, window, caller) { (stored: APIKeyRecord?) in
            .init(ocn: stored?.ocn)
        }
    }
}
