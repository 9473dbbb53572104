import Formats
import RegistryAPI
import RegistryTestSupport
import TestTiers
import Testing

@Suite("One company of a shared cluster calls every endpoint")
struct EveryEndpointTests {
    /// The routes whose well-formed requests an administrator sees refused as invalid or not found.
    private static let refused: Set<String> = [
        "GET /v1/certificates/revoked.crl", "GET /v1/certificates/revoked.pem", "GET /v1/admissions/{key}",
        "DELETE /v1/accounts/{mail}/passkeys", "DELETE /v1/accounts/{mail}/identity", "DELETE /v1/sessions/{id}",
        "POST /v1/customers", "POST /v1/mergers/{id}/stop", "GET /v1/imports/{id}", "DELETE /v1/imports/{id}",
        "GET /v1/imports/{id}/rejected", "GET /v1/imports/{id}/absent", "POST /v1/imports/{id}/confirm",
    ]

    @Test(
        "Without a vote, it changes nothing of another member's except as any carrier could, and learns no marked value",
        arguments: Budget.seeds(brief: 1, deep: 12)
    )
    func withinBoundary(seed: UInt64) async throws {
        // Sealing would hide a hole in the boundary, so every other seed goes without.
        let estate = try await Estate(seed: seed, isSealed: (seed + seed / 6) % 2 == 1)
        if estate.own.node != 0 { estate.rival.registers.fallBehind() }
        try await proposeTransfer(in: estate)
        let trespasser = try Trespasser(estate, seed: seed)
        try await trespasser.tryWhileBehind()
        try await trespasser.tryAtRandom()

        let contract = RegistryAPI.names(registry: estate.rival.registry, configuration: TestServer.configuration)
        report("Give each endpoint a request in Estate", trespasser.routes.symmetricDifference(contract))
        report("Requests went wrong", estate.faults)
        report("With E164_TEST_SEED=\(seed), \(estate.rival.name) crossed the boundary", trespasser.breaches.values)
    }

    @Test("For a company that is alone, the same requests are well-formed, and each harmful one does its harm")
    func alone() async throws {
        let estate = try await Estate(seed: 2, isSealed: false)
        let trespasser = try Trespasser(estate, seed: 2)
        try await estate.cluster.surrender(to: estate.rival.name)
        try trespasser.forgetChanges()
        let results = try await trespasser.tryInOrder()
        // A company that is alone has no other to change, and restores only the ports that the registry has canceled. It
        // admits nobody while it has no key.
        let moot = [
            "POST /v1/admissions",
            "PATCH /v1/companies/{name}", "DELETE /v1/companies/{name}",
        ]
        for (attempt, reply, didBreach) in results where !moot.contains(attempt.request.route) {
            let isMalformed =
                [400, 404, 415, 422].contains(reply.status) && !Self.refused.contains(attempt.request.route)
                // Only a carrier can search by reference.
                && reply.json?["field"] != "reference"
            guard isMalformed || [.harmful, .barred].contains(attempt.kind) && !didBreach else { continue }
            estate.faults.insert(
                "\(attempt.kind): \(attempt.request.line) -> \(reply.status) \(reply.text.prefix(400))"
            )
        }
        report("Requests were malformed or missed their targets", estate.faults)
        let guessed = Set(results.filter { $0.attempt.kind == .guess && $0.didBreach }.map(\.attempt.request.route))
        #expect(guessed == ["GET /v1/numbers", "GET /v1/numbers/export", "POST /v1/orders", "POST /v1/numbers/import"])
        let known = trespasser.breaches.count
        await trespasser.hearWebhooks()
        #expect(trespasser.breaches.count > known)
    }

    /// Gives the rival a proposal to read that is between the other two companies.
    private func proposeTransfer(in estate: Estate) async throws {
        let (number, node) = (try await estate.number(of: estate.victim), estate.partner.node)
        let request = estate.post("port/hand-over", number, ["ocn": estate.partner.ocn])
        let reply = try await estate.servers[node].respond(to: request, token: estate.cluster.companies[node].token)
        #expect(reply.text.contains("approval-needed"))
    }

    func report(_ heading: String, _ lines: some Collection<String>) {
        if !lines.isEmpty { Issue.record("\(heading):\n\(lines.sorted().joined(separator: "\n"))") }
    }
}
