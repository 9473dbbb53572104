import Numbering

extension AccountRecord: WireRecord {
    package static let layout = RecordLayout<Self>(
        "account",
        Self(mail: .erased, name: "", role: .carrier, ocn: nil, createdAt: .epoch, provenance: .blank),
        [
            Field(3, "mail", required: \.mail, .mailAddress),
            Field(4, "name", \.name, .string),
            Field(5, "role", \.role, .code),
            Field(6, "ocn", optional: \.ocn, .ocn),
            Field(7, "is_verified", \.isVerified, .flag),
            Field(8, "is_disabled", \.isDisabled, .flag),
            Field(9, "created_at", \.createdAt, .time),
            Field(10, "password", optional: \.password, .bytes),
            Field(11, "password_attempts", \.passwordAttempts, AttemptCounter.unlessNone),
            Field(12, "access_code", optional: \.accessCode, .message(OneTimeCode.table)),
            Field(13, "session_generation", \.sessionGeneration, .number),
            Field(14, "passkeys", repeated: \.passkeys, .message(passkey)),
            Field(15, "customer", optional: \.customer, .customerID),
            Field(16, "provider_name", optional: \.providerName, .message(provider)),
            Field(17, "password_reset_at", optional: \.passwordResetAt, .time),
            Field(18, "recovery_code", optional: \.recoveryCode, .bytes),
            Field(19, "linked_customers", repeated: \.linkedCustomers, .customerID),
            Field(20, "company", optional: \.company, .string),
            Field(21, "sponsor", optional: \.sponsor, .string),
            Field(22, "is_read_only", \.isReadOnly, .flag),
        ]
    )

    private static let passkey = FieldTable<Passkey>(
        Passkey(id: [], publicKey: [], domain: "", name: "", createdAt: .epoch),
        [
            Field(1, "id", \.id, .bytes),
            Field(2, "public_key", \.publicKey, .bytes),
            Field(3, "domain", \.domain, .string),
            Field(4, "name", \.name, .string),
            Field(5, "created_at", \.createdAt, .time),
        ]
    )

    private static let provider = FieldTable<ProviderName>(
        ProviderName(issuer: "", subject: ""),
        [Field(1, "issuer", \.issuer, .string), Field(2, "subject", \.subject, .string)]
    )
}

extension AttemptCounter {
    static let table = FieldTable<Self>(
        .none,
        [Field(1, "failures", \.failures, .number), Field(2, "locked_until", optional: \.lockedUntil, .time)]
    )

    static var unlessNone: ValueCodec<Self> {
        var type = ValueCodec.message(table)
        type.isDefault = { $0 == .none }
        return type
    }
}

extension OneTimeCode {
    static let table = FieldTable<Self>(
        Self(purpose: .invitation, hash: [], expiresAt: .epoch, triesLeft: 0),
        [
            Field(1, "purpose", \.purpose, .code),
            Field(2, "hash", \.hash, .bytes),
            Field(3, "expires_at", \.expiresAt, .time),
            Field(4, "tries_left", \.triesLeft, .number),
        ]
    )
}

extension APIKeyRecord: WireRecord {
    package static let layout = RecordLayout<Self>(
        "api_key",
        Self(
            id: "",
            name: "",
            role: .carrier,
            ocn: nil,
            salt: [],
            secretHash: [],
            scopes: [],
            createdAt: .epoch,
            provenance: .blank
        ),
        [
            Field(3, "id", required: \.id, .nonEmptyString),
            Field(4, "name", \.name, .string),
            Field(5, "role", \.role, .code),
            Field(6, "ocn", optional: \.ocn, .ocn),
            Field(7, "salt", \.salt, .bytes),
            Field(8, "secret_hash", \.secretHash, .bytes),
            Field(9, "scopes", packed: \.scopes),
            Field(10, "created_at", \.createdAt, .time),
            Field(11, "expires_at", optional: \.expiresAt, .time),
            Field(12, "revoked_at", optional: \.revokedAt, .time),
            Field(13, "owner", optional: \.owner, .mailAddress),
            Field(14, "last_used_at", optional: \.lastUsedAt, .time),
            Field(15, "makers", repeated: \.makers, .string),
            Field(16, "withheld_scopes", packed: \.withheldScopes),
            Field(17, "company", optional: \.company, .string),
            Field(18, "sponsor", optional: \.sponsor, .string),
        ]
    )
}

extension IdentityProviderRecord: WireRecord {
    package static let layout = RecordLayout<Self>(
        "identity_provider",
        Self(ocn: .blank, provenance: .blank),
        [
            Field(3, "ocn", required: \.ocn, .ocn),
            Field(4, "issuer", optional: \.issuer, .string),
            Field(5, "client_id", \.clientID, .string),
            Field(6, "client_secret", optional: \.clientSecret, .bytes),
            Field(7, "mail_domains", repeated: \.mailDomains, .string),
            Field(8, "is_required", \.isRequired, .flag),
            Field(9, "generation", \.generation, .number),
            Field(10, "accepts_unverified_email", \.acceptsUnverifiedEmail, .flag),
            Field(11, "sponsor", optional: \.sponsor, .string),
        ]
    )
}
