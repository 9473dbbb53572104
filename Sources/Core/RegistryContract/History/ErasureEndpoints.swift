import Numbering

/// The endpoints for erasing personal data. An erasure can't be undone. Repeating a request is safe, and continues an
/// erasure that was interrupted.
public struct ErasureEndpoints: EndpointGroup {
    /// An erasure accepts no fields, so that a `dryRun` in the body is rejected instead of causing a real erasure.
    public typealias Erase = Endpoint<String, API.Nothing, API.Erasure>

    private static let overrideHold = Member(
        "Override-Hold", optional: .text,
        "`true` erases even what is under a legal hold. Only system administrators can.")

    public let number = Erase(
        .post, "/v1/numbers/{number}/erase",
        "Erase a number's former subscribers and the details of its finished ports",
        .takesVersion, headers: [overrideHold], problems: [.number, .rule, .notAssigned, .notHolder, .locked],
        scope: .needs(.eraseData)
    )
    public let customer = Erase(
        .post, "/v1/customers/{id}/erase", "Erase a removed customer and its closed accounts", [.takesVersion, .bulk],
        headers: [overrideHold], problems: [.locked], scope: .needs(.eraseData)
    )
    public let portOrder = Erase(
        .post, "/v1/port-orders/{id}/erase", "Erase the subscriber's details in a finished port order", .takesVersion,
        headers: [overrideHold], problems: [.locked], scope: .needs(.eraseData)
    )
    public let account = Erase(
        .post, "/v1/accounts/{mail}/erase", "Erase a disabled account, and its email address in other records",
        [.takesVersion, .bulk], headers: [overrideHold], problems: [.locked], scope: .needs(.eraseData)
    )
    public let holds = Endpoint<Void, API.PageQuery, API.Page<API.LegalHold>>(
        .get, "/v1/legal-holds", "List the numbers under a legal hold", scope: .needs(.listHoldings)
    )
}

extension API {
    public struct LegalHold: ResponseBody {
        public static let shape = Shape(Self())
        public let number = Member("number", .number)
        public let state = Member("state", .openChoice(NumberState.self))
        public let ocn = Member("ocn", nullable: .ocn)
    }

    public struct Erasure: ResponseBody {
        public static let shape = Shape(Self())
        public let erased = Member(
            "erased", .list(.openChoice(ErasureRule.Subject.self)),
            "The kinds of data that were erased. Empty if nothing was left to erase."
        )
        public let versions = Member("versions", .count, "The number of versions from which data was erased.")
        public let remainingVersions = Member(
            "remainingVersions", .count, "How many versions still have data about a former owner or a finished port."
        )
        public let accounts = Member("accounts", .count, "How many accounts were erased along with a customer.")
        public let otherRecords = Member(
            "otherRecords", .count, "The number of other records from which the account's email address was erased."
        )
        public let warnings = Member.warnings
    }
}
