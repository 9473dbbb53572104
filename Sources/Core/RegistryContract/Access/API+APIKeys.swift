import Numbering

extension API {
    /// An API key, without its salt and hash.
    public struct APIKey: ResponseBody {
        public static let shape = Shape(Self())
        public let id = Member("id", .text)
        public let name = Member("name", .text)
        public let role = Member("role", .openChoice(Role.self))
        public let ocn = Member("ocn", nullable: .ocn)
        public let scopes = Member("scopes", .list(.openChoice(Numbering.Operation.self)))
        public let createdAt = Member("createdAt", .time)
        public let expiresAt = Member("expiresAt", nullable: .time)
        public let revokedAt = Member("revokedAt", nullable: .time)
        public let isStopped = Member(
            "stopped", optional: .boolean,
            "Present and true while the key is refused because its owner may not have it.")
        public let owner = Member("owner", nullable: .text)
        public let lastUsedAt = Member("lastUsedAt", nullable: .time)
        public let version = Member("version", .version)
        public let token = Member(
            "token", nullable: .text, "The bearer token, which is returned only once, when the API key is created."
        )
        public let note = Member("note", optional: .text, "Why a new API key's token is null.")
        public let proposal = Member(
            "proposal", optional: .text, "With status 202, the proposal that must be approved before the new key works."
        )
        public let makers = Member(
            "makers", optional: .list(.text),
            "The IDs of the API keys that this key ends with: the key that created it, that key's creator, and so on."
        )
        public let revokedBy = Member("revokedBy", optional: .text, "The ID of the API key that revoked this key.")
        public let revokedKeys = Member(
            "revokedKeys", optional: .list(.object(DescendantKey.self)),
            "In a revocation or its dry run, the first 1,000 keys that are revoked with this key."
        )
        public let keptKeys = Member(
            "keptKeys", optional: .list(.object(DescendantKey.self)),
            "In a revocation or its dry run, the first 1,000 keys that descend from this key and are not revoked."
        )
        public let unlistedKeyCount = Member(
            "unlistedKeyCount", optional: .count, "How many keys did not fit into revokedKeys and keptKeys."
        )
    }

    /// An API key that depends on a revoked key or a disabled account.
    public struct DescendantKey: ResponseBody {
        public static let shape = Shape(Self())
        public let id = Member("id", .text)
        public let name = Member("name", .text)
        public let role = Member("role", .openChoice(Role.self))
        public let ocn = Member("ocn", nullable: .ocn)
        public let createdAt = Member("createdAt", .time)
        public let lastUsedAt = Member("lastUsedAt", nullable: .time)
    }

    public struct APIKeyDraft: RequestBody {
        public static let shape = Shape(Self())
        public let name = Member("name", .text, "What the API key is for.")
        public let role = Member("role", .choice(Role.self), default: .carrier, "Defaults to carrier.")
        public let ocn = Member("ocn", optional: .ocn, "The carrier. Defaults to your own.")
        public let limits = APIKeyLimits()
    }

    public struct APIKeyChange: RequestBody {
        public static let shape = Shape(Self())
        public let name = Member("name", optional: .text)
        public let adopt = Member(
            "adopt", optional: .boolean,
            "Makes you the key's owner. It needs a login, and no other member in the request.")
        public let limits = APIKeyLimits()
    }

    /// What an API key can do, and for how long.
    public struct APIKeyLimits: RequestBody {
        public static let shape = Shape(Self())
        public let scopes = Member(
            "scopes", optional: .list(.choice(Numbering.Operation.self), limit: Numbering.Operation.allCases.count),
            "The operations that the API key can perform."
        )
        public let expiresAt = Member(
            "expiresAt", clearable: .time(orDay: .end), "Null means that the API key never expires."
        )
    }
}
