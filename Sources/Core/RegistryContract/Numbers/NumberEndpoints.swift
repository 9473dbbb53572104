import Numbering

/// The endpoints for a single number, and lists and lookups of numbers.
public struct NumberEndpoints: EndpointGroup {
    public let list = Endpoint<Void, API.NumberListQuery, API.Page<API.Number>>(
        .get, "/v1/numbers", "List a carrier's numbers", scope: .needs(.listHoldings)
    )
    public let export = Endpoint<Void, API.NumberExportQuery, API.Unparsed>(
        .get, "/v1/numbers/export", "Export numbers as CSV, NDJSON or .xlsx",
        media: [
            "text/csv", Media("application/x-ndjson", of: API.Number.self, "Each line is one number."),
            "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
        ],
        responseHeaders: [
            "E164-Next": "With `paged`, the cursor of the next page, if there is one.",
            "E164-Count": "With `paged`, the page's numbers.",
        ], scope: .needs(.listHoldings)
    )
    public let lookUp = Endpoint<Void, API.LookUp, API.LookUpReport>(
        .post, "/v1/numbers/lookup", "Look up numbers in bulk", .bulk, media: ["text/csv"],
        responseHeaders: ["E164-Count": "With `csv`, how many of the entries are valid, assignable numbers."],
        scope: .needs(.showNumber)
    )
    public let show = Endpoint<String, API.NumberQuery, API.Number>(
        .get, "/v1/numbers/{number}", "Show a number", [.returnsVersion, .readsQuorum], access: .optional,
        problems: readProblems,
        scope: .depends(.showNumber, "for the current version").and(.readHistory, "with `version` or `asOf`")
    )
    public let field = Endpoint<(String, String), API.NumberFieldQuery, API.Unparsed>(
        .get, "/v1/numbers/{number}/{field}", "Show one field as plain text", [.returnsVersion, .readsQuorum],
        access: .optional, media: ["text/plain"], problems: readProblems, scope: .needs(.showNumber)
    )
    /// `lock` is both a field and an action. The router prefers the literal path segment to `{field}`, so reading the
    /// field needs its own endpoint.
    public let locks = Endpoint<String, API.NumberFieldQuery, API.Unparsed>(
        .get, "/v1/numbers/{number}/lock", "Show the locks as plain text", [.returnsVersion, .readsQuorum],
        access: .optional, media: ["text/plain"], problems: readProblems, scope: .needs(.showNumber)
    )
    public let callerName = Endpoint<String, API.CallerNameQuery, API.Unparsed>(
        .get, "/v1/numbers/{number}/cnam", "Show the caller name as plain text", [.returnsVersion, .readsQuorum],
        media: ["text/plain"], problems: readProblems, scope: .needs(.showNumber)
    )
    public let history = API.HistoryEndpoint(
        .get, "/v1/numbers/{number}/history", "List a number's history", problems: [.number, .notAssigned],
        scope: .needs(.readHistory)
    )
    public let allocate = Endpoint<String, API.Allocation, API.Number>(
        .post, "/v1/numbers/{number}/allocate", "Allocate an available number", .versioned, statuses: [201],
        problems: [.number, .rule, .taken, .reserved, .aging, .state, .poolLimit] + allocationProblems,
        scope: .needs(.allocateNumber)
    )
    public let update = Endpoint<String, API.NumberUpdate, API.Number>(
        .patch, "/v1/numbers/{number}", "Update a number's fields", .versioned, problems: ProblemSets.holder,
        scope: .needs(.updateNumber)
    )
    public let release = Endpoint<String, API.Nothing, API.Number>(
        .post, "/v1/numbers/{number}/release", "Release a number", .versioned, problems: ProblemSets.holder,
        scope: .needs(.releaseNumber)
    )
    public let reserve = action(
        "reserve", API.Reservation.self, "Reserve an available number for a carrier", 201, scope: .needs(.reserveNumber)
    )
    public let reclaim = action(
        "reclaim", API.ForCarrier.self, "Undo the release of an aging number", scope: .needs(.reclaimNumber)
    )
    public let suspend = action(
        "suspend", API.Nothing.self, "Suspend service on a number", scope: .needs(.suspendNumber)
    )
    public let resume = action(
        "resume", API.Nothing.self, "Return a number to service with its holder", scope: .needs(.resumeNumber)
    )
    public let lock = action("lock", API.Locks.self, "Set locks on a number", scope: .needs(.lockNumber))
    public let unlock = action("unlock", API.Locks.self, "Remove locks from a number", scope: .needs(.unlockNumber))
    public let intermediate = action(
        "intermediate", API.Delegation.self, "Mark a number as intermediate (provided to another carrier)",
        scope: .needs(.setIntermediate)
    )
    public let administrative = action(
        "administrative", API.ForCarrier.self, "Allocate an available number for administrative use",
        scope: .needs(.setAdministrative)
    )
    public let quarantine = action(
        "quarantine", API.Nothing.self, "Quarantine a number so that it cannot be allocated",
        scope: .needs(.quarantineNumber)
    )

    private static let readProblems: [ProblemCode] = [.number, .rule, .notAssigned, .rateLimited]
    private static let allocationProblems: [ProblemCode] = [
        .blockHeld, .blockChanging, .ocnUnknown, .ocnInactive, .areaCodeClosed,
    ]

    /// Declares a life cycle operation other than allocation and release.
    private static func action<Body>(
        _ verb: String, _ body: Body.Type, _ summary: String, _ status: Int = 200, scope: ScopeRule
    ) -> Endpoint<String, Body, API.Number> {
        Endpoint(
            .post, "/v1/numbers/{number}/" + verb, summary, .versioned,
            statuses: [status], problems: ProblemSets.holder + allocationProblems, scope: scope
        )
    }
}
