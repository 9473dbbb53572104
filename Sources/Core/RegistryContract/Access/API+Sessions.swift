import Formats
import Numbering

extension API {
    /// The credentials of a login: `mail` and `password`, `number` and `password`, or `code` and `verifier`.
    public struct LogIn: RequestBody {
        // These rules allow exactly the three pairs. Client generators can't build a model from `oneOf`.
        public static let shape = Shape(
            Self(),
            rules: [
                "minProperties": 2, "maxProperties": 2,
                "dependentRequired": [
                    "mail": ["password"], "number": ["password"], "code": ["verifier"], "verifier": ["code"],
                ],
            ]
        )
        public let mail = Member("mail", optional: .emailAddress, refusesNull: true, "An account's email address.")
        public let number = Member("number", optional: .text, refusesNull: true, "A subscriber's number.")
        public let password = Member("password", optional: .text)
        public let code = Member("code", optional: .text, "The code from a login in the browser.")
        public let verifier = Member("verifier", optional: .text, "The PKCE verifier of that code.")
    }

    /// The user or program that a token belongs to.
    public struct Identity: ResponseBody {
        public static let shape = Shape(Self())
        public let actor = Member("actor", .text)
        public let role = Member("role", .openChoice(Role.self))
        public let ocn = Member("ocn", nullable: .ocn)
        public let company = Member("company", nullable: .text)
        public let account = Member("account", nullable: .text)
        public let name = Member("name", nullable: .text)
        public let number = Member("number", nullable: .number)
        public let customer = Member("customer", nullable: .text)
        public let scopes = Member(
            "scopes", nullable: .list(.openChoice(Numbering.Operation.self)), "An API key's scopes. Null for a session."
        )
    }

    public struct OpenedSession: ResponseBody {
        public static let shape = Shape(Self())
        public let token = Member("token", .text, "The bearer token, which is returned only once.")
        public let identity = Identity()
        public let session = Member("session", .object(Session.self))
    }

    public struct WhoAmI: ResponseBody {
        public static let shape = Shape(Self())
        public let identity = Identity()
        public let session = Member("session", nullable: .object(Session.self), "Null for an API key.")
    }

    /// The members that every view of a session has.
    public struct SessionFields: ResponseBody {
        public static let shape = Shape(Self())
        public let id = Member("id", .text)
        public let client = Member("client", nullable: .text)
        public let method = Member("method", nullableChoice: SessionMethod.self)
        public let createdAt = Member("createdAt", .time)
        public let lastUsedAt = Member("lastUsedAt", .time)
        public let expiresAt = Member("expiresAt", .time)
    }

    /// A session as its owner sees it.
    public struct Session: ResponseBody {
        public static let shape = Shape(Self())
        public let fields = SessionFields()
        public let network = Member("network", nullable: .text, "The network that the session was created from.")
        public let isCurrent = Member("isCurrent", .boolean)
    }

    /// A session as the account's administrators see it in the change feed.
    public struct AccountSession: ResponseBody {
        public static let shape = Shape(Self())
        public let account = Member("account", optional: .text)
        public let fields = SessionFields()
        public let endedAt = Member("endedAt", nullable: .time)
    }

    /// How a user logged in.
    @nonexhaustive(warn)
    public enum SessionMethod: String, CaseIterable, Sendable {
        case password, passkey, identityProvider
    }

    public struct PasswordChange: RequestBody {
        public static let shape = Shape(Self())
        public let currentPassword = Member("currentPassword", .text)
        public let password = Member("password", .text)
    }
}
