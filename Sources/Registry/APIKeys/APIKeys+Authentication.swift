import Numbering

/// Why a token opens nothing. HTTP 401 in every case.
public enum AuthenticationError: Error, Hashable, Sendable {
    /// Nobody's token: not of its form, or with an unknown id or a wrong secret. Which of these is not told.
    case unknownToken
    /// The key or a key that made it was revoked, or the account that made it lost the right to it; the session was ended.
    case revoked
    case expired
}

extension APIKeys {
    /// Who shows this API key's token, as far as this node knows. About a microsecond.
    public func authenticate(_ token: Substring) throws(AuthenticationError) -> Caller {
        guard let token = APIKeyToken(token), let known = records.tables.knownAPIKey(token.id),
            token.matches(known.key.record)
        else { throw .unknownToken }
        guard known.key.record.revokedAt == nil else { throw .revoked }
        let now = records.now
        guard known.key.record.isUsable(at: now) else { throw .expired }
        // As with the owner below, a maker whose record has not arrived yet counts as good.
        for id in known.key.record.makers {
            guard let end = records.tables.end(ofAPIKey: id) else { continue }
            guard end.revokedAt == nil else { throw .revoked }
            guard end.expiresAt.map({ now < $0 }) ?? true else { throw .expired }
        }
        if let owner = known.key.record.owner {
            // The owner's record may not have come here yet; the key's did, so it was made in good order.
            guard records.tables.account(owner).map({ known.key.record.isBacked(by: $0.record) }) ?? true else {
                throw .revoked
            }
        }
        uses.note(known.key, by: known.caller, at: now)
        return known.caller
    }

    /// The same for a token that stands alone.
    public func authenticate(_ token: String) throws(AuthenticationError) -> Caller {
        try authenticate(token[...])
    }
}
