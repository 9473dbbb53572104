import Formats
import Numbering
import Wire

/// A response tells the truth: about a failure, about a retry, and about what a real request would do.
extension Oracle {
    private static let endsOfJobs: Set<String?> = ["done", "not-done", "undone", "cancelled"]

    func checkOutcome(_ exchange: Exchange, before: [String: NumberModel]) {
        let (request, reply, effects) = (exchange.request, exchange.reply, exchange.effects)
        if effects.hasWaitingJob { report(.leftBehind("a job that waits to act"), "") }
        let isGuess = ["pin", "code", "password", "currentPassword"].contains { request[$0] != nil }
        if !reply.isSuccess, !isGuess {
            // A node may lease some of a carrier's quota and keep it for later.
            let isLease = request.uri.hasSuffix("/allocate") || request.uri.hasSuffix("/reserve")
            // An import's job records that it failed.
            let isImport = World.importKinds[request.route] != nil
            // A claim on routes is written before the change is judged, and removed afterward.
            for key in effects.keys
            where !(isLease && key.hasPrefix("o")) && !(isImport && key.hasPrefix("j"))
                && !key.hasPrefix(RegisterKeys.routeClaimPrefix)
            {
                report(.leftBehind("a write by \(request.route)"), key, about: exchange.subject)
            }
        }
        if ["allocate", "reserve"].contains(request["operation"]) { checkAllOrNothing(exchange, before: before) }
        checkRetry(exchange)
        guard request.route == "GET /v1/orders/{id}", Self.endsOfJobs.contains(reply["state"]),
            let results = reply.json?["results"]
        else { return }
        let job = ["\(exchange.party)", reply["id"], reply["createdAt"]]
        if let first = service.jobResults.updateValue(results, forKey: job), first != results {
            report(.retry(route: request.route), "It was \(first), and is \(results).", about: exchange.subject)
        }
    }

    private func checkAllOrNothing(_ exchange: Exchange, before: [String: NumberModel]) {
        let body = exchange.request.body
        guard body?["allOrNothing"]?.bool == true || body?["matching"]?["consecutive"]?.bool == true else { return }
        let states = Set(exchange.effects.numbers.map(\.number)).compactMap { number in
            numbers[number].flatMap {
                $0.facts.state == before[number]?.facts.state ?? "available" ? nil : $0.facts.state
            }
        }
        if states.contains(where: { $0 != (exchange.request["operation"] == "reserve" ? "reserved" : "assigned") })
            || !states.isEmpty && exchange.reply.status == 200 && exchange.reply["state"] != "done"
        {
            report(.leftBehind("numbers that are not free"), "", about: "/v1/policy")
        }
    }

    /// A later retry may count as a new request, and `checkService` then limits it to what it asks for.
    private func checkRetry(_ exchange: Exchange) {
        let request = exchange.request
        guard let key = request.idempotencyKey, exchange.tookEffect else { return }
        // Only a carrier's callers share their keys.
        let namespace = if case .carrier = exchange.party { "" } else { exchange.client.name }
        let attempt = Attempt(
            party: exchange.party,
            idempotencyKey: namespace + key,
            route: request.route,
            arguments: request.arguments,
            payload: request.payload
        )
        let changed = Set(exchange.effects.numbers.filter { $0.operation != .refusePIN }.map(\.number))
        guard let first = service.attempts[attempt], now < first.time.adding(milliseconds: 10 * Time.minute) else {
            service.attempts[attempt] = (now, changed)
            return
        }
        if let number = changed.intersection(first.numbers).min() {
            report(.retry(route: request.route), "", about: number)
        }
    }

    /// With nothing in between, a dry run predicts exactly what the real request does.
    func checkPrediction(_ dryRun: Exchange, of real: Exchange) {
        func fail(_ what: String) {
            let detail = "It said \(dryRun.reply.text.prefix(700)), and the request \(real.reply.text.prefix(700))."
            report(
                .dryRun("of \(real.request.route) got \(what) wrong"),
                detail,
                about: real.subject.isEmpty ? "/v1/policy" : real.subject
            )
        }
        // Some routes have no dry run. The dry run of a job is a job, and that of a port order counts a wrong PIN.
        guard !["dryRun", "preview"].contains(dryRun.reply.json?["field"]?.string), !dryRun.effects.wrote else {
            return
        }
        guard dryRun.reply.isSuccess, real.reply.isSuccess else {
            let codes = [dryRun, real].map { $0.reply.isSuccess ? nil : $0.reply.json?["code"] }
            if codes[0] != codes[1] { fail("the refusal") }
            return
        }
        if dryRun.request.isPreview || dryRun.reply.json?["routes"] != nil {
            let counts = ["changed", "lost"].map { Int(dryRun.reply.json?["routes"]?[$0]?.integer ?? 0) }
            // The preview of a port says what it will do when it is due.
            let isLater = real.request.route.contains("/port") && real.rerouted == (0, 0)
            if !isLater, counts != [real.rerouted.changed, real.rerouted.lost] { fail("the count of routes") }
        }
        if !dryRun.request.isPreview, Self.outcome(in: dryRun) != Self.outcome(in: real) { fail("the outcome") }
    }

    /// Compares a finished job with its finished dry run.
    func checkPrediction(_ trial: JSONValue, ofJob job: JSONValue, placedIn real: Exchange) {
        func count(_ json: JSONValue, _ group: String, _ name: String) -> Int { Int(json[group]?[name]?.integer ?? 0) }
        var isRight =
            count(trial, "counts", "possible") == count(job, "counts", "done") + count(job, "counts", "possible")
        if job["state"] == "done", (count(trial, "routes", "changed"), count(trial, "routes", "lost")) != real.rerouted
        {
            isRight = false
        }
        if !isRight {
            report(.dryRun("of a job was wrong"), "It said \(trial), and the job \(job).", about: "/v1/policy")
        }
    }

    /// What a response says was done, without IDs and the stages of work that goes on afterward.
    private static func outcome(in exchange: Exchange) -> [String: JSONValue] {
        guard let json = exchange.reply.json else { return [:] }
        if exchange.request.route == "POST /v1/orders" {
            var outcomes: [String: JSONValue] = [:]
            for result in json["results"]?.elements ?? [] {
                let isPossible = ["possible", "done", "skipped"].contains(result["outcome"]?.string)
                outcomes[result["number"]?.string ?? ""] = isPossible ? true : result["code"] ?? result["outcome"]
            }
            return outcomes
        }
        let names = [
            "ocn", "customer", "routingNumber", "lock", "state_until", "written", "changed", "unchanged", "rejected",
            "cleared",
        ]
        let isNumber = exchange.request.route.contains("/{number}") && !exchange.request.route.hasSuffix("/reverse")
        return (names + (isNumber ? ["state"] : [])).reduce(into: [:]) { $0[$1] = json[$1] }
    }
}
