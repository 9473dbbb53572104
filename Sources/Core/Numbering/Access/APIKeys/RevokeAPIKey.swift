/// Permanently revokes an API key.
package struct RevokeAPIKey: Sendable {
    package var context: CommandContext
    package var id: String
    /// Whether the keys that descend from this one stay valid. `SettleAPIKey` detaches them beforehand.
    package var keepsKeys: Bool

    package init(context: CommandContext, id: String, keepsKeys: Bool = false) {
        self.context = context
        self.id = id
        self.keepsKeys = keepsKeys
    }

    /// Decides the outcome from the API key's current record and version (`nil` and 0 if it has no record).
    package func decide(current: APIKeyRecord?, version: UInt64) -> Decision<APIKeyRecord> {
        var digest = context.digest(of: .manageAPIKeys)
        digest.combine(keepsKeys ? "revoke only" : "revoke")
        switch context.replay(of: .manageAPIKeys, digest: digest, in: current) {
        // A revocation can't take effect twice, and a thief must not hold it off by changing the key again and again.
        case nil, .refuse(.tooManyChanges)?: break
        case let answer?: return answer
        }
        guard let current else {
            return .refuse(context.denial(of: .manageAPIKeys, resource: .init(ocn: context.caller.ocn)) ?? .notFound)
        }
        if let refusal = refusal(by: current) ?? context.mismatch(with: version) {
            return .refuse(refusal)
        }
        var record = current
        context.sign(
            &record,
            operation: .manageAPIKeys,
            digest: digest,
            version: version,
            previous: current.provenance
        )
        record.revokedAt = record.provenance.time
        return .write(record)
    }

    private func refusal(by current: APIKeyRecord) -> Refusal? {
        if let denial = context.denial(of: .manageAPIKeys, resource: .init(ocn: current.ocn)) {
            return denial
        }
        guard context.caller.role.mayGrant(current.role) else {
            return .denied(.roleNotPermitted(context.caller.role, .manageAPIKeys))
        }
        return current.revokedAt.map { .revoked(since: $0) } ?? refusalOfKeeping
    }

    /// A stolen key must not be able to free the keys that the thief created with it. An administrator's key without
    /// limits gains nothing that way, because it can create accounts, which outlast it too.
    private var refusalOfKeeping: Refusal? {
        let caller = context.caller
        guard keepsKeys, caller.keyID == id || caller.credential.makers.contains(id) else { return nil }
        if caller.isUnrestrictedAdministrator, caller.credential.expiresAt == nil { return nil }
        let rule = "must not name your own API key or its creator if keys are kept. Log in, or use an unrelated key"
        return .invalid("id", id, rule)
    }
}
