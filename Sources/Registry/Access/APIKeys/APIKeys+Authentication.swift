import Numbering
import Wire

/// The reason a token was rejected. The HTTP status is always 401.
public enum AuthenticationError: Error, Hashable, Sendable {
    /// The token is malformed, or has an unknown ID or a wrong secret. The error does not reveal which of these cases
    /// applies.
    case unknownToken
    /// The API key or session is no longer valid. Either the API key or a key that it descends from was revoked, the
    /// account that created the API key lost the right to have it, or the session was ended.
    case revoked
    case expired
}

extension APIKeys {
    /// Authenticates an API key token against this node's tables. Authentication takes about a microsecond.
    package func authenticate(_ token: Substring) throws(AuthenticationError) -> Caller {
        guard let token = APIKeyToken(token), let known = records.tables.knownAPIKey(token.id),
            token.matches(known.key.record)
        else { throw .unknownToken }
        let now = records.now
        let caller = try records.tables.caller(of: known, at: now)
        uses.note(known.key, by: caller, at: now)
        return records.bounded(caller)
    }

    /// Authenticates an API key token, with a quorum read if a newer record of the key could make it valid.
    func authenticateConfirming(_ token: Substring) async throws(AuthenticationError) -> Caller {
        if let caller = try? authenticate(token) { return caller }
        if let token = APIKeyToken(token), mayBeOutdated(token), let key = RegisterKeys.key(apiKey: token.id) {
            await records.ask(for: [key])
        }
        return try authenticate(token)
    }

    /// Whether this node may have missed the key's creation, or that the key was kept when its maker was revoked.
    private func mayBeOutdated(_ token: APIKeyToken) -> Bool {
        guard let key = records.tables.apiKey(token.id)?.record else { return true }
        return token.matches(key) && key.revokedAt == nil
            && key.makers.contains { records.tables.end(ofAPIKey: $0)?.revokedAt != nil }
    }
}

extension ReferenceData {
    /// Returns whom an API key acts for, if it is still valid.
    func caller(of known: KnownAPIKey, at now: Timestamp) throws(AuthenticationError) -> Caller {
        guard known.key.record.revokedAt == nil else { throw .revoked }
        guard known.key.record.isUsable(at: now) else { throw .expired }
        // A parent API key whose record has not replicated to this node yet counts as valid. An owner's account that
        // has not replicated yet also counts as valid.
        var hasRevokedMaker = false
        for id in known.key.record.makers {
            guard let end = end(ofAPIKey: id) else { continue }
            if end.revokedAt != nil { hasRevokedMaker = true }
            guard end.expiresAt.map({ now < $0 }) ?? true else { throw .expired }
        }
        var caller = known.caller
        if hasRevokedMaker {
            let settled = known.key.record.settled(under: end(ofAPIKey:))
            guard settled.revokedAt == nil else { throw .revoked }
            caller = settled.caller
        }
        if let owner = known.key.record.owner {
            // The owner's account may not have replicated to this node yet. A missing account is accepted, because the
            // API key's record shows that the key was created legitimately.
            guard account(owner).map({ known.key.record.isBacked(by: $0.record) }) ?? true else {
                throw .revoked
            }
        }
        return caller
    }
}
