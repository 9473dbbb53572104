import HTTPTypes

extension World {
    /// Every way to get data out. The oracle searches each answer for values that the reader may not see.
    static var readActions: [Action] {
        [
            Action(30) { try await $0.readNumber() },
            Action(14) { world in
                let carrier = world.pick(world.carriers)
                let reader = world.chance(50) ? world.staff(of: carrier) : world.anyRole
                try await world.send(world.pick(world.reads(ofCarrier: carrier)), as: reader)
            },
            Action(12) { world in
                guard let (request, carrier) = world.readsOfRecords().map(world.pick) else { return }
                try await world.send(request, as: world.chance(50) ? world.manager(of: carrier) : world.anyRole)
            },
            Action(5) { try await $0.send($0.pick($0.feeds), as: $0.anyRole) },
            Action(6) {
                try await $0.send($0.pick($0.generalReads), as: $0.chance(60) ? $0.administrator : $0.anybody)
            },
            Action(1) { try await $0.send(Request("GET " + $0.pick(Self.probes)), as: .stranger) },
        ]
    }

    /// One reader of each party reads everything, so that no leak depends on somebody happening to look.
    func readEverything() async throws {
        var parties: Set<Party> = []
        let readers = clients.filter {
            oracle.accepts($0) && oracle.isUnrestricted($0) && parties.insert($0.party).inserted
        }
        for reader in readers + [.stranger] {
            let requests = numbers.flatMap(reads(ofNumber:)) + feeds + reads(ofCarrier: pick(carriers))
            for request in requests { try await send(request, as: reader) }
        }
        oracle.checkStore(await node.storedBytes(), for: oracle.erasedValues)
        collectViolations()
    }

    /// Every role is equally likely, however many clients it has.
    private var anyRole: Client {
        let role = pick([Party.administrator, .auditor, .carrier(""), .customer(""), .subscriber(of: "", owner: 0)])
            .role
        return usually { $0.party.role == role }
    }

    private func readNumber() async throws {
        let number = number()
        let field = pick(["location", "notes", "tags", "reference", "customer", "password", "accesscode"])
        let past = pick([Time.minute, Time.hour, Time.day, 50 * Time.day])
        let version = pick(Array(1...max(1, oracle.numbers[number]?.versions.count ?? 1)))
        let others = [
            Request("GET /v1/numbers/{number}", number, query: ["version=\(version)"]),
            Request("GET /v1/numbers/{number}", number, query: ["asOf=" + time(in: -past)]),
            Request("GET /v1/numbers/{number}/{field}", number, field),
            Request("GET /v1/numbers/{number}/lock", number),
            Request("GET /v1/numbers/{number}/cnam", number),
            Request("GET /v1/numbers/{number}/pin", number),
            Request("GET /v1/numbers/{number}/pin/status", number),
            Request("GET /v1/numbers/{number}/portability", number),
            Request("GET /v1/numbers/{number}/route", number),
            Request("GET /rdap/number/{number}", number),
            Request("GET /rdap/domain/{name}", number.dropFirst().reversed().map { "\($0)." }.joined() + "e164.arpa"),
            Request("GET /api/2.2/lrn", query: ["tn=" + number.dropFirst().map(String.init).reduce("%2B", +)]),
            Request("POST /v1/numbers/lookup", body: ["numbers": numbers, "since": time(in: -past)]),
            Request("POST /v1/routes", body: ["numbers": numbers]),
        ]
        let request = pick(chance(50) ? others : reads(ofNumber: number))
        try await send(request, as: chance(50) ? ownerOrHolder(of: number) : anyRole)
    }

    func reads(ofNumber number: String) -> [Request] {
        ["", "/history", "/port", "/contact"].map { Request("GET /v1/numbers/{number}" + $0, number) }
    }

    private func reads(ofCarrier carrier: String) -> [Request] {
        let ocn = "ocn=" + carrier
        let ports = [ocn, "side=" + pick(["gaining", "losing"]), "view=" + pick(["open", "closed"])]
        return [
            Request("GET /v1/numbers"),
            Request("GET /v1/numbers", query: [ocn]),
            Request("GET /v1/numbers", query: [ocn, "asOf=" + time(in: -pick([Time.hour, 5 * Time.day]))]),
            Request("GET /v1/numbers/export", query: [ocn, "format=" + pick(["csv", "ndjson"])]),
            Request("GET /v1/port-queue", query: ports),
            Request("GET /v1/port-queue", query: [ocn, "view=all"]),
            Request("GET /v1/customers"),
            Request("GET /v1/log", query: [ocn]),
            Request("GET /v1/log", query: ["record=" + number().replacing("+", with: "%2B"), "format=csv"]),
            Request("GET /v1/accounts"),
            Request("GET /v1/api-keys"),
            Request("GET /v1/hooks"),
            Request("GET /v1/block-requests"),
            Request("GET /v1/ocns/{ocn}", carrier),
            Request("GET /v1/ocns/{ocn}/history", carrier),
            Request("GET /v1/ocns/{ocn}/certificates", carrier),
            Request("GET /v1/reports/utilisation", query: [ocn]),
            Request("GET /v1/reports/exhaust", query: [ocn]),
            Request("GET /v1/reports/disconnected", query: [ocn]),
        ]
    }

    /// Reads of a few records that were made along the way, each with the carrier that it belongs to.
    private func readsOfRecords() -> [(Request, String)]? {
        var reads: [(Request, String)] = []
        func add(_ record: (String, String)?, _ root: String, _ suffixes: String...) {
            guard let (id, carrier) = record else { return }
            reads += suffixes.map { (Request("GET " + root + $0, id), carrier) }
        }
        add(recent(memory.customers), "/v1/customers/{id}", "", "/history")
        add(recent(memory.accounts), "/v1/accounts/{mail}", "", "/history")
        add(recent(memory.keys), "/v1/api-keys/{id}", "", "/history")
        add(recent(memory.hooks), "/v1/hooks/{id}", "", "/deliveries")
        add(recent(memory.blockRequests), "/v1/block-requests/{id}", "")
        add(recent(memory.portOrders).map { ($0.id, $0.losing) }, "/v1/port-orders/{id}", "", "")
        return reads.isEmpty ? nil : reads
    }

    var feeds: [Request] {
        var stream = Request("GET /v1/changes", query: ["kind=number"])
        stream.headers[.accept] = "text/event-stream"
        return [
            stream,
            Request("GET /v1/changes", query: ["limit=1000"]),
            Request("GET /v1/routes/feed"),
            Request("GET /v1/snapshots/latest"),
            Request("GET /v1/snapshots/latest", query: ["format=npac"]),
        ]
    }

    private var generalReads: [Request] {
        let paths = [
            "/v1/session", "/v1/sessions", "/v1/ocns", "/v1/blocks", "/v1/area-codes", "/v1/outbox", "/v1/messages",
            "/v1/messages/services", "/v1/cluster", "/v1/cluster/verification", "/v1/cluster/backup",
            "/v1/cluster/file-check", "/v1/cluster/forks", "/rdap/help",
            "/v1/orders", "/v1/legal-holds", "/v1/policy", "/v1/policy/history", "/v1/companies", "/v1/proposals",
        ]
        return paths.map { Request("GET " + $0) } + [
            Request("GET /v1/available", query: ["areaCode=212"]),
            Request("GET /v1/places", query: ["zip=10025"]),
            Request("GET /v1/blocks/{block}", block()),
            Request("GET /v1/blocks/{block}/history", block()),
            Request("GET /v1/area-codes/{areaCode}", "212"),
            Request("GET /v1/area-codes/{areaCode}/history", "212"),
        ]
    }

    /// Routes that never look at a token.
    private static let probes = [
        "/healthz", "/readyz", "/metrics", "/v1/openapi.json", "/v1/certificates/revoked.crl",
        "/v1/certificates/revoked.pem",
    ]
}
