import Formats
import Numbering
import Registry
import RegistryAPI
import RegistryTestSupport
import Testing

@Suite("A carrier's read-only login calls every endpoint")
struct ReadOnlyLoginTests {
    @Test("It reads its numbers, customers and ports, and changes nothing")
    func everyEndpoint() async throws {
        let estate = try await Estate(seed: 0, isSealed: false)
        let (carrier, mail, password) = (estate.victim, "desk@victim.example", "correct horse battery")
        let registry = estate.cluster.companies[carrier.node].registry
        try await estate.manage(
            carrier,
            Request("POST /v1/accounts", body: ["mail": mail, "name": "Desk", "readOnly": true])
        )
        let (login, origin) = (SharedCluster.mail(mail), RequestOrigin())
        let manager = try registry.apiKeys.authenticate(Substring(try #require(estate.managers[carrier.ocn])))
        let code =
            try await registry.accounts.invite(login, RegistryFixture.request("invite", manager)).code?.text ?? ""
        _ = try await registry.accounts.setPassword(of: .account(login), code: code, to: password, from: origin)
        let token = try await registry.sessions.logIn(.account(login), password: password, from: origin).token.text
        let (server, store) = (estate.servers[carrier.node], { estate.cluster.fixture.registers.store.lastPosition })

        var read: Set<String> = []
        for request in estate.attempts.map(\.request) where !Self.needsNoRights(request.route) {
            let before = store()
            let reply = try await server.respond(to: request, token: token)
            await estate.finishJobs(at: server)
            #expect(store() == before, "\(request.line) -> \(reply.text.prefix(200))")
            if reply.isSuccess { read.insert(request.route) }
        }
        let wanted = [
            "GET /v1/numbers", "GET /v1/numbers/{number}/history", "GET /v1/customers", "GET /v1/customers/{id}",
            "GET /v1/port-queue", "GET /v1/log",
        ]
        #expect(wanted.filter { !read.contains($0) } == [])
        #expect(read.isDisjoint(with: ["GET /v1/api-keys", "GET /v1/hooks", "GET /v1/accounts", "GET /v1/changes"]))
    }

    /// Anybody may log in or out, and ask for a reset code.
    private static func needsNoRights(_ route: String) -> Bool {
        route.contains("/v1/session") || route.hasSuffix("/reset")
    }
}
