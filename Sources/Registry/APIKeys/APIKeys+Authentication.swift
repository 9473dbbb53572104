import Numbering

/// The reason a token was rejected. Always HTTP 401.
public enum AuthenticationError: Error, Hashable, Sendable {
    /// The token is malformed, or has an unknown ID or a wrong secret. The error does not reveal which.
    case unknownToken
    /// For a key: the key or one of the keys that created it was revoked, or the account that created it lost the right
    /// to that key. For a session: the session was ended.
    case revoked
    case expired
}

extension APIKeys {
    /// Authenticates an API key token against this node's tables. Takes about a microsecond.
    public func authenticate(_ token: Substring) throws(AuthenticationError) -> Caller {
        guard let token = APIKeyToken(token), let known = records.tables.knownAPIKey(token.id),
            token.matches(known.key.record)
        else { throw .unknownToken }
        guard known.key.record.revokedAt == nil else { throw .revoked }
        let now = records.now
        guard known.key.record.isUsable(at: now) else { throw .expired }
        // As with the owner below, a parent key whose record has not arrived yet counts as valid.
        for id in known.key.record.makers {
            guard let end = records.tables.end(ofAPIKey: id) else { continue }
            guard end.revokedAt == nil else { throw .revoked }
            guard end.expiresAt.map({ now < $0 }) ?? true else { throw .expired }
        }
        if let owner = known.key.record.owner {
            // The owner's record may not have replicated here yet. The key's has, so it was created legitimately.
            guard records.tables.account(owner).map({ known.key.record.isBacked(by: $0.record) }) ?? true else {
                throw .revoked
            }
        }
        uses.note(known.key, by: known.caller, at: now)
        return known.caller
    }

    /// Authenticates a token that is a whole string.
    public func authenticate(_ token: String) throws(AuthenticationError) -> Caller {
        try authenticate(token[...])
    }
}
