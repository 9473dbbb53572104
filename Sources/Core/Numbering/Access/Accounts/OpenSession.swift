/// Creates a session for a user who has just logged in.
package struct OpenSession: Sendable {
    package var context: CommandContext
    package var id: Identifier
    package var holder: SessionHolder
    /// The 32-byte SHA-256 hash of the session token.
    package var tokenHash: [UInt8]
    /// The current `sessionGeneration` of the user's account or number.
    package var generation: UInt32
    package var client: String
    package var method: LogInMethod?
    /// See `SessionRecord.network`.
    package var network: String
    /// Whether the session represents only an intermediate login step and grants no access by itself.
    package var isStep: Bool
    package var policy: SessionPolicy

    package init(
        context: CommandContext,
        id: Identifier,
        holder: SessionHolder,
        tokenHash: [UInt8],
        generation: UInt32,
        client: String = "",
        method: LogInMethod? = nil,
        network: String = "",
        isStep: Bool = false,
        policy: SessionPolicy
    ) {
        self.context = context
        self.id = id
        self.holder = holder
        self.tokenHash = tokenHash
        self.generation = generation
        self.client = client
        self.method = method
        self.network = network
        self.isStep = isStep
        self.policy = policy
    }

    /// Decides the outcome from the session's current record and version (`nil` and 0 if it has no record).
    package func decide(current: SessionRecord?, version: UInt64) -> Decision<SessionRecord> {
        let digest = context.digest(of: .logIn)
        return context.decideOnce(.logIn, digest, in: current, version: version) { () throws(Refusal) in
            guard current == nil else {
                throw .exists
            }
            let provenance = context.provenance(of: .logIn, after: nil)
            let record = SessionRecord(
                id: id,
                holder: holder,
                tokenHash: tokenHash,
                generation: generation,
                createdAt: provenance.time,
                lastUsedAt: provenance.time,
                expiresAt: provenance.time.adding(milliseconds: policy.absolute),
                client: FieldText.printable(client, atMost: 100),
                method: method,
                network: network,
                isStep: isStep,
                provenance: provenance
            )
            return .write(record)
        }
    }
}

/// Ends one session when its user logs out.
package struct EndSession: Sendable {
    package var context: CommandContext

    package init(context: CommandContext) {
        self.context = context
    }

    /// Decides the outcome from the session's current record and version (`nil` and 0 if it has no record).
    package func decide(current: SessionRecord?, version: UInt64) -> Decision<SessionRecord> {
        let digest = context.digest(of: .manageSessions)
        return context.decideOnce(.manageSessions, digest, in: current, version: version) { () throws(Refusal) in
            let current = try context.existing(current, for: .manageSessions, on: \.holder.resource)
            guard current.endedAt == nil else {
                return .repeated(current)
            }
            var record = current
            record.endedAt = context.time(after: record)
            return .write(record)
        }
    }
}

/// Ends all of a user's sessions on every node.
package struct EndAllSessions: Sendable {
    package var context: CommandContext

    package init(context: CommandContext) {
        self.context = context
    }

    /// Decides the outcome from the user's current account or number record and its version (`nil` and 0 if there is no
    /// record).
    package func decide<Record: LogInRecord>(current: Record?, version: UInt64) -> Decision<Record> {
        let digest = context.digest(of: .manageSessions)
        return context.decideOnce(.manageSessions, digest, in: current, version: version) { () throws(Refusal) in
            var record = try context.existing(current, for: .manageSessions, on: \.resource)
            record.sessionGeneration &+= 1
            return .write(record)
        }
    }
}

extension SessionHolder {
    /// The resource that represents the session's owner in authorization checks.
    package var resource: AuthorizationTable.Resource {
        switch self {
        case .account(let mail): AuthorizationTable.Resource(account: mail)
        case .number(let number, _): AuthorizationTable.Resource(number: number)
        }
    }
}
