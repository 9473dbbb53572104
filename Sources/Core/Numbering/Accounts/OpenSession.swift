/// Creates a session for a user who has just logged in.
public struct OpenSession: Sendable {
    public var context: CommandContext
    public var id: Identifier
    public var holder: SessionHolder
    /// The 32-byte SHA-256 hash of the session token.
    public var tokenHash: [UInt8]
    /// The current `sessionGeneration` of the user's account or number.
    public var generation: UInt32
    public var client: String
    public var method: LogInMethod?
    /// See `SessionRecord.network`.
    public var network: String
    /// Whether the session represents only an intermediate login step and grants no access by itself.
    public var isStep: Bool
    public var policy: SessionPolicy

    public init(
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
    public func decide(current: SessionRecord?, version: UInt64) -> Decision<SessionRecord> {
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
public struct EndSession: Sendable {
    public var context: CommandContext

    public init(context: CommandContext) {
        self.context = context
    }

    /// Decides the outcome from the session's current record and version (`nil` and 0 if it has no record).
    public func decide(current: SessionRecord?, version: UInt64) -> Decision<SessionRecord> {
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
public struct EndAllSessions: Sendable {
    public var context: CommandContext

    public init(context: CommandContext) {
        self.context = context
    }

    /// Decides the outcome from the user's current account or number record and its version (`nil` and 0 if there is no
    /// record).
    public func decide<Record: LogInRecord>(current: Record?, version: UInt64) -> Decision<Record> {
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
    public var resource: AuthorizationTable.Resource {
        switch self {
        case .account(let mail): AuthorizationTable.Resource(account: mail)
        case .number(let number, _): AuthorizationTable.Resource(number: number)
        }
    }
}
