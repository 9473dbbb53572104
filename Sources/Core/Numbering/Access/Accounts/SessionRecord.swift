/// The owner of a session.
package enum SessionHolder: Hashable, Sendable {
    case account(MailAddress)
    /// A subscriber. The GUSI distinguishes this subscriber from the number's next one.
    case number(TelephoneNumber, gusi: Identifier)
}

/// How a user logged in.
package enum LogInMethod: Hashable, Sendable {
    case password
    case passkey
    /// The user logged in through the carrier's identity provider. `generation` is the value of
    /// `IdentityProviderRecord.generation` at the time of login.
    case identityProvider(generation: UInt32)

    /// The method's name in the API.
    package var name: String {
        switch self {
        case .password: "password"
        case .passkey: "passkey"
        case .identityProvider: "identityProvider"
        }
    }
}

/// A login session. Sessions are replicated, so a session is valid on every node, even if the node that created it
/// fails.
///
/// The session token has 256 random bits and is given to the client only once. The record stores the token's SHA-256
/// hash, because a 256-bit token does not need a slow hash.
package struct SessionRecord: RegistryRecord {
    /// The session's ID. The ID is a UUIDv7, so that session records sort by login time.
    package var id: Identifier
    package var holder: SessionHolder
    /// The 32-byte SHA-256 hash of the session token.
    package var tokenHash: [UInt8]
    /// The `sessionGeneration` of the user's account or number at the time of login.
    package var generation: UInt32
    package var createdAt: Timestamp
    /// When the session was last used. The value is updated at most every few minutes, so it can be a few minutes
    /// behind.
    package var lastUsedAt: Timestamp
    /// The absolute expiration time, regardless of activity.
    package var expiresAt: Timestamp
    /// The logout time, or `nil` if the user has not logged out.
    package var endedAt: Timestamp?
    /// The client's self-reported name, at most 100 characters. The name may be empty.
    package var client: String
    /// How the user logged in, or `nil` if a node running an older release created the session.
    package var method: LogInMethod?
    /// The network that the client connected from, or an empty string. Storing only the network tells the user roughly
    /// where the session is used, without revealing more than necessary to others.
    package var network: String
    /// Whether the session represents only an intermediate login step and grants no access by itself.
    package var isStep: Bool
    package var provenance: Provenance
    package var requests: RequestRing

    package init(
        id: Identifier,
        holder: SessionHolder,
        tokenHash: [UInt8],
        generation: UInt32,
        createdAt: Timestamp,
        lastUsedAt: Timestamp,
        expiresAt: Timestamp,
        endedAt: Timestamp? = nil,
        client: String = "",
        method: LogInMethod? = nil,
        network: String = "",
        isStep: Bool = false,
        provenance: Provenance,
        requests: RequestRing = RequestRing()
    ) {
        self.id = id
        self.holder = holder
        self.tokenHash = tokenHash
        self.generation = generation
        self.createdAt = createdAt
        self.lastUsedAt = lastUsedAt
        self.expiresAt = expiresAt
        self.endedAt = endedAt
        self.client = client
        self.method = method
        self.network = network
        self.isStep = isStep
        self.provenance = provenance
        self.requests = requests
    }

    /// Returns the session's status at `now`, based only on this record.
    package func standing(at now: Timestamp, policy: SessionPolicy) -> Standing {
        guard endedAt == nil else {
            return .ended
        }
        // The policy may have shortened the lifetime since the session began.
        let end = min(expiresAt, createdAt.adding(milliseconds: policy.absolute))
        guard now < end, now < lastUsedAt.adding(milliseconds: policy.idle) else {
            return .expired
        }
        return .open
    }

    package enum Standing: Hashable, Sendable {
        case open
        case expired
        /// The user logged out.
        case ended
    }
}

/// Session lifetimes, in milliseconds. All nodes of a cluster must use the same values.
package struct SessionPolicy: Hashable, Sendable {
    /// The idle timeout.
    package var idle: Int64 = 3_600_000
    /// The maximum total lifetime.
    package var absolute: Int64 = 43_200_000
    /// How old `lastUsedAt` can get before a request updates it. This interval must be much less than `idle`.
    package var lastUseInterval: Int64 = 300_000
    /// The roles that must log in with a passkey, either alone or in addition to the password.
    package var passkeyRoles: Set<Role> = []

    /// Creates the default policy: a one-hour idle timeout and a twelve-hour lifetime.
    package init() {}

    /// The policy for an intermediate login step, which lasts ten minutes.
    package var ofStep: SessionPolicy {
        var policy = self
        policy.absolute = 600_000
        return policy
    }
}
