/// An API key, which gives a program the permissions of a role. The key's secret is shown once and never stored.
package struct APIKeyRecord: RegistryRecord {
    /// The public part of the API key, which has 4 to 32 lowercase letters and digits.
    package var id: String
    /// A name that describes what the API key is for, 1 to 100 characters.
    package var name: String
    package var role: Role
    /// The carrier that the API key acts for, or `nil` if the key's role is not tied to a carrier.
    package var ocn: OCN?
    /// See `AccountRecord.company`.
    package var company: String?
    /// See `AccountRecord.sponsor`.
    package var sponsor: String?
    /// A random salt of at least 16 bytes.
    package var salt: [UInt8]
    /// The 32-byte SHA-256 hash of the salt and the API key's secret. The secret has 256 random bits, so a fast hash is
    /// enough.
    package var secretHash: [UInt8]
    /// The operations that the API key may perform within its role. The list is sorted and never empty.
    package var scopes: [Operation]
    package var createdAt: Timestamp
    /// When the API key expires, or `nil` if it never expires.
    package var expiresAt: Timestamp?
    /// When the API key was revoked, or `nil` if it has not been. Revocation is permanent.
    package var revokedAt: Timestamp?
    /// The account that created the API key, or `nil` if no account did. The API key works only while its owner is
    /// still allowed to create a key with the same role and OCN.
    package var owner: MailAddress?
    /// When the API key was last used, or `nil` if it never was. The value is updated at most once an hour.
    package var lastUsedAt: Timestamp?
    /// The IDs of this API key's ancestors: the API key that created it, that key's creator, and so on. An API key
    /// works only while all of its ancestors are valid. An ancestor that the key outlives is removed from the list.
    package var makers: [String] = []
    /// The scopes that were deliberately withheld from this API key. Only scopes that were introduced after the first
    /// release are listed. An API key can also lack a scope simply because the key is older than the scope.
    package var withheldScopes: [Operation] = []
    package var provenance: Provenance
    package var requests: RequestRing

    /// The maximum number of ancestors that an API key can have (see `makers`). Every ancestor is checked on each
    /// request.
    package static let maximumMakerCount = 8
    /// The prefix that marks an API key's ID in the `actor` field of history entries.
    package static let actorPrefix = "key:"

    package init(
        id: String,
        name: String,
        role: Role,
        ocn: OCN?,
        salt: [UInt8],
        secretHash: [UInt8],
        scopes: [Operation],
        createdAt: Timestamp,
        expiresAt: Timestamp? = nil,
        revokedAt: Timestamp? = nil,
        owner: MailAddress? = nil,
        lastUsedAt: Timestamp? = nil,
        provenance: Provenance,
        requests: RequestRing = RequestRing()
    ) {
        self.id = id
        self.name = name
        self.role = role
        self.ocn = ocn
        self.salt = salt
        self.secretHash = secretHash
        self.scopes = scopes
        self.createdAt = createdAt
        self.expiresAt = expiresAt
        self.revokedAt = revokedAt
        self.owner = owner
        self.lastUsedAt = lastUsedAt
        self.provenance = provenance
        self.requests = requests
    }

    /// Whether the API key is valid at `now`.
    package func isUsable(at now: Timestamp) -> Bool {
        revokedAt == nil && expiresAt.map { now < $0 } ?? true
    }

    /// Whether the account that owns the API key is still allowed to create such a key. The API key stops working if
    /// its owner loses that permission.
    package func isBacked(by owner: AccountRecord) -> Bool {
        !owner.isDisabled && !owner.isReadOnly && owner.role.mayGrant(role)
            && (owner.role == .systemAdministrator || owner.ocn == ocn)
    }

    /// The `Caller` value for requests that are authenticated with this API key.
    package var caller: Caller {
        var caller = Caller(role: role, ocn: ocn, actor: Self.actorPrefix + id, scopes: scopes, account: owner)
        caller.credential = Credential(expiresAt: expiresAt, makers: makers, withheldScopes: withheldScopes)
        caller.credential.company = company
        return caller
    }
}
