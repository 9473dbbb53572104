/// Creates an API key, or updates its name, scopes and expiration. A key's secret, role and OCN never change.
///
/// A caller cannot give an API key more access than the caller has. Compared with the caller, the API key cannot have a
/// higher role, a different OCN, wider scopes or a later expiration.
package struct PutAPIKey: Sendable {
    package var context: CommandContext
    /// The public part of the API key, which has 4 to 32 lowercase letters and digits.
    package var id: String
    package var name: String
    package var role: Role
    package var ocn: OCN?
    /// A random salt of at least 16 bytes. The salt is ignored if the API key already exists.
    package var salt: [UInt8]
    /// The 32-byte SHA-256 hash of the salt and secret. The hash is ignored if the API key already exists.
    package var secretHash: [UInt8]
    /// The operations that the API key may perform, in any order. At least one operation is required.
    package var scopes: [Operation]
    package var expiresAt: Timestamp?
    /// The values that the client originally sent, or `nil` if this command was not built by merging the client's
    /// values with the current record.
    ///
    /// Retries are recognized by the client's original values, because the merged values can differ if the record
    /// changes between retries.
    package var edit: [String?]?

    package init(
        context: CommandContext,
        id: String,
        name: String,
        role: Role,
        ocn: OCN?,
        salt: [UInt8],
        secretHash: [UInt8],
        scopes: [Operation],
        expiresAt: Timestamp? = nil
    ) {
        self.context = context
        self.id = id
        self.name = name
        self.role = role
        self.ocn = ocn
        self.salt = salt
        self.secretHash = secretHash
        self.scopes = scopes
        self.expiresAt = expiresAt
    }

    /// Decides the outcome from the API key's current record and version (`nil` and 0 if it has no record).
    package func decide(current: APIKeyRecord?, version: UInt64) -> Decision<APIKeyRecord> {
        context.decideOnce(.manageAPIKeys, digest, in: current, version: version) { () throws(Refusal) in
            try refuse(
                refusal(replacing: current?.name) ?? refusal(by: current) ?? refusalOfLifetime(current)
                    ?? context.mismatch(with: version)
            )
            let provenance = context.provenance(of: .manageAPIKeys, after: current?.provenance)
            var record = APIKeyRecord(
                id: id,
                name: name,
                role: role,
                ocn: ocn,
                salt: current?.salt ?? salt,
                secretHash: current?.secretHash ?? secretHash,
                scopes: sortedScopes,
                createdAt: current?.createdAt ?? provenance.time,
                expiresAt: expiresAt,
                owner: current == nil ? context.caller.account : current?.owner,
                lastUsedAt: current?.lastUsedAt,
                provenance: provenance,
                requests: current?.requests ?? RequestRing()
            )
            if role.isForAllCarriers { record.company = current.map(\.company) ?? context.caller.credential.company }
            record.makers = current?.makers ?? makers
            record.sponsor = current?.sponsor
            record.withheldScopes = withheldScopes(after: current)
            return .write(record)
        }
    }

    /// The chain of API keys that led to a new key: the key that creates it, that key's creator, and so on.
    private var makers: [String] {
        context.caller.keyID.map { [$0] + context.caller.credential.makers } ?? []
    }

    private func withheldScopes(after current: APIKeyRecord?) -> [Operation] {
        if let current, current.scopes == sortedScopes {
            return current.withheldScopes
        }
        // If the calling API key was created before a scope existed, the key could not have granted that scope, so the
        // scope is not recorded as deliberately omitted.
        return Operation.allCases.filter { scope in
            !scope.isInFirstRelease && scope.isDefaultScope(of: role) && !scopes.contains(scope)
                && (context.caller.hasScope(scope) || context.caller.wasDenied(scope))
        }
    }

    private var sortedScopes: [Operation] {
        Operation.allCases.filter(scopes.contains)
    }

    /// The request digest, which omits the salt and hash because a new secret is generated each time a client retries.
    private var digest: RequestDigest {
        var digest = context.digest(of: .manageAPIKeys)
        if let edit {
            for value in edit { digest.combine(private: value) }
            return digest
        }
        digest.combine(private: name)
        digest.combine(role.rawValue)
        digest.combine(ocn?.description)
        for scope in sortedScopes {
            digest.combine(scope.rawValue)
        }
        digest.combine(expiresAt?.description)
        return digest
    }

    // MARK: - Refusals

    private func refusal(replacing formerName: String?) -> Refusal? {
        let caller = context.caller
        if let denial = context.denial(of: .manageAPIKeys, resource: .init(ocn: ocn)) {
            return denial
        }
        guard caller.role.mayGrant(role), !role.isServed else {
            return .invalid("role", role.rawValue, "cannot be granted by this caller")
        }
        guard (ocn == nil) == role.isForAllCarriers, ocn?.isAllocatable ?? true else {
            return .invalid(
                "ocn",
                ocn?.description ?? "",
                "must identify a carrier; omit it for administrators and auditors"
            )
        }
        guard (4...32).contains(id.utf8.count), id.utf8.allSatisfy({ FieldText.isSmall($0) || FieldText.isDigit($0) })
        else {
            return .invalid("id", id, "must be 4 to 32 lowercase letters and digits")
        }
        if !name.isSealedText(keptFrom: formerName), let problem = FieldText.problem(in: name, length: 1...100) {
            return .invalid("name", name, problem)
        }
        return refusalByScopes ?? refusalBySecret
    }

    private var refusalByScopes: Refusal? {
        guard !scopes.isEmpty else {
            return .invalid("scopes", "", "must not be empty")
        }
        for scope in sortedScopes {
            guard scope.isScope(of: role) else {
                return .invalid("scopes", scope.rawValue, "is not permitted for the key's role")
            }
            guard context.caller.hasScope(scope) else {
                return .invalid("scopes", scope.rawValue, "cannot be granted by this caller")
            }
        }
        return nil
    }

    private var refusalBySecret: Refusal? {
        guard (16...64).contains(salt.count), secretHash.count == 32 else {
            return .invalid("secret", "", "must have a salt of 16 to 64 bytes and a hash of 32 bytes")
        }
        guard expiresAt.map({ context.now < $0 }) ?? true else {
            return .invalid("expiresAt", expiresAt?.description ?? "", "must be in the future")
        }
        return nil
    }

    private func refusal(by current: APIKeyRecord?) -> Refusal? {
        guard let current else {
            return nil
        }
        if let denial = context.denial(of: .manageAPIKeys, resource: .init(ocn: current.ocn)) {
            return denial
        }
        if let revokedAt = current.revokedAt {
            return .revoked(since: revokedAt)
        }
        guard current.role == role, current.ocn == ocn else {
            return .invalid("role", role.rawValue, "must not change; an API key's role and OCN are fixed")
        }
        return nil
    }

    private func refusalOfLifetime(_ current: APIKeyRecord?) -> Refusal? {
        if current == nil, makers.count > APIKeyRecord.maximumMakerCount {
            let rule =
                "would exceed the limit of \(APIKeyRecord.maximumMakerCount) parent API keys; log in to create the key"
            return .invalid("key", "", rule)
        }
        guard let limit = context.caller.credential.expiresAt else {
            return nil
        }
        // An existing API key may keep or shorten its expiration, even if that expiration is later than the expiration
        // of the caller's API key.
        let latest = max(limit, current.map { $0.expiresAt ?? .latest } ?? limit)
        guard expiresAt ?? .latest > latest else {
            return nil
        }
        return .invalid(
            "expiresAt",
            expiresAt?.description ?? "",
            "must not be after \(limit), when the calling API key expires"
        )
    }
}
