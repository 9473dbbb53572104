import Numbering

extension API {
    /// A carrier's single sign-on settings, without the client secret.
    public struct IdentityProvider: ResponseBody {
        public static let shape = Shape(Self())
        public let ocn = Member("ocn", .ocn)
        public let issuer = Member("issuer", nullable: .text)
        public let clientID = Member("clientID", nullable: .text)
        public let hasClientSecret = Member("hasClientSecret", .boolean)
        public let mailDomains = Member("mailDomains", .list(.text))
        public let isRequired = Member("required", .boolean)
        public let acceptsUnverifiedEmail = Member("acceptUnverifiedEmail", optional: .boolean)
        public let redirectURIs = Member("redirectURIs", .list(.text), "The URIs to register at the provider.")
        public let version = Member("version", .version)
        public let updatedAt = Member("updatedAt", .time)
    }

    public struct IdentityProviderChange: RequestBody {
        public static let shape = Shape(Self())
        public let issuer = Member("issuer", optional: .text)
        public let clientID = Member("clientID", optional: .text)
        public let clientSecret = Member("clientSecret", clearable: .text)
        public let mailDomains = Member(
            "mailDomains", optional: .list(.text, limit: PutIdentityProvider.greatestDomainCount),
            "The carrier's email domains, which only system administrators can set."
        )
        public let isRequired = Member(
            "required", optional: .boolean, "Whether users in these domains must log in through the provider."
        )
        public let acceptsUnverifiedEmail = Member(
            "acceptUnverifiedEmail", optional: .boolean,
            "Whether to accept addresses that aren't marked as verified. Safe only if users can't set their own."
        )
    }

    public struct IdentityProviderTest: ResponseBody {
        public static let shape = Shape(Self())
        public let problem = Member(
            "problem", nullable: .text, "The problem that was found, or null if users can log in."
        )
    }
}
