import Formats
import Numbering

extension API {
    /// A user's account, without its secrets.
    public struct Account: ResponseBody {
        public static let shape = Shape(Self())
        public let mail = Member("mail", .text)
        public let name = Member("name", .text)
        public let role = Member("role", .openChoice(Role.self))
        public let ocn = Member("ocn", nullable: .ocn)
        public let customer = Member("customer", nullable: .text)
        public let isVerified = Member("verified", .boolean)
        public let isDisabled = Member("disabled", .boolean)
        public let isReadOnly = Member(
            "readOnly", optional: .boolean, "Present and true for a login that can only read.")
        public let apiKeys = Member(
            "apiKeys", optional: .list(.object(DescendantKey.self)),
            "When an account is disabled, its API keys, which stop working until somebody adopts them.")
        public let hooks = Member(
            "hooks", optional: .list(.text),
            "When an account is disabled, the IDs of its webhooks, which keep getting events.")
        public let hasPassword = Member("hasPassword", .boolean)
        public let lockedUntil = Member("lockedUntil", nullable: .time)
        public let codeExpiresAt = Member(
            "codeExpiresAt", nullable: .time, "When the invitation or reset code expires."
        )
        public let createdAt = Member("createdAt", .time)
        public let updatedAt = Member("updatedAt", .time)
        public let version = Member("version", .version)
    }

    public struct AccountQuery: RequestQuery {
        public static let shape = Shape(Self())
        public let ocn = Member.ocnFilter
        public let role = Member("role", optional: .choice(Role.self), "Only accounts with this role.")
        public let customer = Member(
            "customer", optional: .accountCustomer, "Only accounts of the customer with this ID."
        )
        public let page = PageQuery()
    }

    /// The members that both a new account and an update can set.
    public struct AccountFields: RequestBody {
        public static let shape = Shape(Self())
        public let name = Member("name", optional: .text)
        public let role = Member("role", optional: .choice(Role.self))
        public let customer = Member(
            "customer", optional: .accountCustomer, "The user's customer, for the customer role."
        )
        public let ocn = Member("ocn", clearable: .ocn, "The carrier that the user works for.")
        public let isReadOnly = Member(
            "readOnly", optional: .boolean,
            "With the role carrier, the user can only read numbers, customers and ports.")
    }

    public struct AccountDraft: RequestBody {
        public static let shape = Shape(Self())
        public let mail = Member("mail", .emailAddress)
        public let fields = AccountFields()
    }

    public struct AccountChange: RequestBody {
        public static let shape = Shape(Self())
        public let fields = AccountFields()
        public let isDisabled = Member("disabled", optional: .boolean)
    }

    /// A code for setting a password.
    public struct IssuedCode: ResponseBody {
        public static let shape = Shape(Self())
        public let expiresAt = Member("expiresAt", .time)
        public let code = Member("code", nullable: .text, "The code, if the node does not send it to the user.")
        public let isDelivered = Member("isDelivered", .boolean, "Whether the node sends the code to the user.")
    }

    /// Requests a reset code if it is empty. Otherwise, sets the password.
    public struct PasswordReset: RequestBody {
        public static let shape = Shape(
            Self(), rules: ["dependentRequired": ["code": ["password"], "password": ["code"]]])
        public let code = Member("code", optional: .text, refusesNull: true)
        public let password = Member("password", optional: .text, refusesNull: true)
    }

    public struct SubscriberReset: RequestBody {
        public static let shape = Shape(
            Self(),
            rules: [
                "dependentRequired": ["code": ["password"], "password": ["code"]],
                "dependentSchemas": ["to": ["not": ["required": ["code"]]]],
            ]
        )
        public let reset = PasswordReset()
        public let to = Member(
            "to", optional: .choice(ResetAddress.self), refusesNull: true,
            "Where to send the code: the number itself (the default) or a verified contact."
        )
    }

    /// Where to send a subscriber's password reset code.
    @nonexhaustive(warn)
    public enum ResetAddress: String, CaseIterable, Sendable {
        case number, mail, telephone
    }

    /// A response that contains only a message.
    public struct Told: ResponseBody {
        public static let shape = Shape(Self())
        public let detail = Member("detail", .text)
    }
}

extension ValueType where Value == MailAddress {
    package static let emailAddress = string(MailAddress.rule, parse: { MailAddress($0) }, print: { $0.text })
}

extension ValueType where Value == CustomerID {
    fileprivate static let accountCustomer = string(CustomerID.rule, parse: { CustomerID($0) })
}
