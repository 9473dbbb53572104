/// Tracks which of the router's routes the worlds have called, so that a new route cannot go untested.
struct EndpointCoverage {
    /// What must happen in some world, because a route can succeed without it.
    enum Milestone: String, CaseIterable {
        case merged = "A merger moved a number"
        case reversed = "A reversal returned a number"
        case rotated = "An API key outlived the key that it revoked"
        case keptKeys = "A revocation kept the keys that a key had made"
        case mirrored = "A mirror's copy of a number in a port order was compared with GET"
        case allocatedAbroad = "A British number was allocated again after the setup"
        case portedAbroad = "A British number was ported"
    }

    private static let isShared = "needs a shared cluster, which CompanyModelTests has"

    /// Routes that are called and checked like all others but cannot succeed in this test, with the reason.
    private static let cannotSucceed: [String: String] = [
        "GET /v1/numbers/{number}/pin": "it exists to refuse",
        "DELETE /v1/accounts/{mail}/passkeys": "passkeys are added in the console, not through the API",
        "DELETE /v1/accounts/{mail}/identity": "identity providers log people in through the console, not the API",
        "POST /v1/cluster/recovery": "takes the CA key's signature instead of a caller; RecoveryTests covers it",
        "POST /v1/mergers/{id}/stop": "a merger ends before the next request; OwnershipTests stops interrupted ones",
        "POST /v1/cluster/membership": "in-memory registers have no membership to change",
        "POST /v1/companies": isShared, "PATCH /v1/companies/{name}": isShared, "DELETE /v1/companies/{name}": isShared,
        "POST /v1/admissions": isShared, "GET /v1/admissions/{key}": isShared, "GET /v1/proposals/{id}": isShared,
        "POST /v1/proposals/{id}/approve": isShared, "POST /v1/proposals/{id}/reject": isShared,
        "POST /v1/cluster/forks/resolve":
            "a fork gives a number two holders, which the oracle rejects; ForkTests has them",
        "GET /v1/certificates/revoked.crl": "the test has no certificate authority to sign the list",
        "GET /v1/certificates/revoked.pem": "the test has no certificate authority to sign the list",
    ]

    private var routes: Set<String>
    private(set) var succeeded: Set<String> = []
    var milestones: Set<Milestone> = []
    /// The last answer of each route that was called, to show why it never succeeded.
    private var lastAnswers: [String: String] = [:]

    init(routes: [String] = []) {
        self.routes = Set(routes)
    }

    mutating func note(_ request: Request, _ reply: Reply) {
        guard !succeeded.contains(request.route) else { return }
        lastAnswers[request.route] = "\(reply.status) \(reply.text.prefix(300))"
        if reply.isSuccess, !request.isDryRun { succeeded.insert(request.route) }
    }

    mutating func merge(_ other: EndpointCoverage) {
        routes.formUnion(other.routes)
        succeeded.formUnion(other.succeeded)
        milestones.formUnion(other.milestones)
        lastAnswers.merge(other.lastAnswers) { _, later in later }
    }

    /// One sentence for each route or milestone that is not covered as it should be.
    var gaps: [String] {
        routeGaps + Milestone.allCases.filter { !milestones.contains($0) }.map { "\($0.rawValue) in no world." }
    }

    private var routeGaps: [String] {
        routes.union(lastAnswers.keys).union(Self.cannotSucceed.keys).sorted().compactMap { route in
            guard routes.contains(route) else { return "The test names \(route), but the router has no such route." }
            guard let answer = lastAnswers[route] else { return "No action calls \(route). Add one in Actions." }
            switch (succeeded.contains(route), Self.cannotSucceed[route]) {
            case (false, nil): return "\(route) never succeeded. Its last answer was: \(answer)"
            case (true, .some): return "\(route) succeeded. Remove it from the routes that cannot succeed."
            default: return nil
            }
        }
    }
}
