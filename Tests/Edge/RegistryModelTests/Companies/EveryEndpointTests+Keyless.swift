import Formats
import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import TestTiers
import Testing

extension EveryEndpointTests {
    private typealias Login = (name: String, token: String?)

    /// These would end a login, or rightly change who has a key to what.
    private static let unsettling: Set<String> = [
        "DELETE /v1/session", "DELETE /v1/sessions", "POST /v1/mergers", "PATCH /v1/companies/{name}",
        "DELETE /v1/companies/{name}", "POST /v1/cluster/membership", "POST /v1/admissions",
    ]

    @Test(
        "Its own node gives its administrator nothing that is sealed",
        arguments: Budget.seeds(brief: 1, deep: 6)
    )
    func rivalWithoutKey(seed: UInt64) async throws {
        let estate = try await Estate(seed: seed + 2, isSealed: true)
        try await sweep(estate, as: [("administrator", estate.rival.token)], at: estate.own.node)
    }

    @Test(
        "A node without any key gives no role of the owner sealed text, and stores nothing plain",
        arguments: Budget.seeds(brief: 1, deep: 6)
    )
    func ownerWithoutKey(seed: UInt64) async throws {
        let estate = try await Estate(seed: seed, isSealed: true)
        let victim = estate.victim
        var logins = try await servedLogins(in: estate)
        for body: Fields in [
            ["name": "auditor", "role": "auditor"], ["name": "carrier", "role": "carrier", "ocn": victim.ocn],
        ] {
            let request = Request("POST /v1/api-keys", body: body)
            logins.append((request["name"] ?? "", try await estate.administer(victim, request)["token"]))
        }
        logins += [
            ("manager", estate.managers[victim.ocn]), ("administrator", estate.cluster.companies[victim.node].token),
        ]
        try await sweep(estate, as: logins, at: estate.admitLatecomer(keyring: .empty).node)
    }

    /// Logs in the subscriber and a customer's user of a number in a port order, and aims requests at that number.
    private func servedLogins(in estate: Estate) async throws -> [Login] {
        let (victim, mail, password) = (estate.victim, "user@customer.example", "a long enough password")
        let customer = try await estate.manage(
            victim,
            Request("POST /v1/customers", body: ["name": estate.mark("customer")])
        )
        let number = try await estate.number(of: victim, ["customer": customer])
        let user: Fields = ["mail": mail, "name": "User", "role": "customer", "customer": customer]
        try await estate.manage(victim, Request("POST /v1/accounts", body: user))
        var logins: [Login] = []
        for (root, field, name) in [
            ("POST /v1/numbers/{number}", "number", number), ("POST /v1/accounts/{mail}", "mail", mail),
        ] {
            try await estate.manage(victim, Request(root + "/invite", name))
            let code = estate.cluster.companies[victim.node].outbox.entries.compactMap(\.event?.code).first ?? ""
            try await estate.prepare(
                Request(root + "/reset", name, body: ["code": code, "password": password]),
                at: victim.node,
                token: nil
            )
            let login = Request("POST /v1/session", body: [field: name, "password": password])
            logins.append((name, try await estate.prepare(login, at: victim.node, token: nil)["token"]))
        }
        let terms: Fields = [
            "numbers": [number], "name": estate.mark("port"), "reference": estate.mark("port"),
            "dueAt": "\(estate.now.adding(days: 8))",
        ]
        let order = try await estate.placeOrder(estate.partner, terms)
        estate.aimReads(at: number)
        estate.add(
            .plain,
            Request("GET /v1/numbers/{number}/port", number),
            Request("GET /v1/port-orders/{id}", order),
            Request("GET /v1/customers/{id}", customer),
            Request("GET /v1/customers/{id}/ports", customer),
            Request("PATCH /v1/numbers/{number}", number, body: ["cnam": "OWN"]),
            Request("POST /v1/customers/{id}/ports/stop", customer, body: [:])
        )
        return logins
    }

    /// Sends every attempt as each login, the reads first, and then tries to store new marks.
    private func sweep(_ estate: Estate, as logins: [Login], at node: Int) async throws {
        let (server, secrets) = (estate.servers[node], estate.marks)
        let traces = estate.store.ciphertextStarts.union([SealedText.mark, "\\u0001", "%01sl1"])
        var (served, known): (Set<String>, Set<[UInt8]>) = ([], [])
        @discardableResult
        func send(_ request: Request, as login: Login) async throws -> Bool {
            let reply = try await server.respond(to: request, token: login.token)
            await estate.finishJobs(at: server)
            if reply.isSuccess, request.route == "GET /v1/numbers/{number}/history" { served.insert(login.name) }
            if known.insert(reply.bytes).inserted {
                let text = Readable(reply.bytes + reply.headers.map(\.value).joined(separator: " ").utf8)
                let found = text.marks(Estate.sealedLabels).intersection(secrets).union(traces.filter(text.contains))
                if reply.status == 500 || !found.isEmpty {
                    estate.faults.insert(
                        "\(request.line) as \(login.name) -> \(reply.status): \(found.sorted().prefix(4))"
                    )
                }
            }
            if request.route == "POST /v1/orders", reply.status == 202, let id = reply["id"] {
                try await send(Request("GET /v1/orders/{id}", id), as: login)
            }
            return reply.isSuccess
        }
        let requests = try await estate.privateWrites(of: estate.victim) + estate.attempts.map(\.request)
        for (index, request) in (requests.filter { !$0.isWrite } + requests.filter(\.isWrite)).enumerated() {
            // In a brief run, the logins take turns at writing, except the manager.
            let isForAll = Budget.isDeep || !request.isWrite
            for (place, login) in logins.enumerated()
            where isForAll || login.name == "manager" || place == index % logins.count {
                if request.isWrite, !request.isDryRun, !request.route.contains("/v1/session") {
                    if try await send(request.asDryRun, as: login) { try await send(request.asPreview, as: login) }
                }
                if !Self.unsettling.contains(request.route) { try await send(request, as: login) }
            }
        }
        await estate.wait(seconds: 10 * 86_400)
        report("Answers had sealed text or failed", estate.faults)
        report("These logins never worked", Set(logins.map(\.name)).subtracting(served))
        report("These have a private value in plain text", try estate.plainRegisters())
        let disk = try await estate.disk(of: estate.cluster.companies[node])
        report("The node's operator can read", disk.marks(Estate.sealedLabels).intersection(estate.marks))
    }
}
