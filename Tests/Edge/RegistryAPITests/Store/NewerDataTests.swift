import Formats
import HTTPTypes
import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Replication
import Testing

@Suite("Records that only a newer release can read")
struct NewerDataTests {
    private static let route = "/v1/numbers/+12122200123/route"

    /// A node with a record that it can't decode.
    private func node(with key: String) async throws -> APIFixture {
        let api = try await APIFixture()
        #expect(try await api.ask(.get, Self.route).status == 200)
        _ = await api.core.registers.propose(RegisterKey(key), Change(remembered: nil) { _ in [0xFF] }, timeout: .zero)
        return api
    }

    private func expectStopped(_ api: APIFixture, firstAsking path: String) async throws {
        let paths = [path, "/v1/numbers/+19075550100/route", "/v1/routes/feed", "/readyz", "/readyz?for=reads"]
        for path in paths {
            let reply = try await api.ask(.get, path, as: api.core.telnyxToken)
            #expect(reply.status == 503 && reply.text.contains("newer release"), "\(path): \(reply.text)")
        }
    }

    @Test(
        "A lookup that depends on such a record fails, and the node stops serving routes",
        arguments: ["n12122200123", "b1212220-0", "b442079460000-442079460999", "o9104", "a1-212", "policy"]
    )
    func lookup(key: String) async throws {
        try await expectStopped(try await node(with: key), firstAsking: Self.route)
    }

    @Test("The route feed doesn't skip such a record", arguments: ["n12122200123", "b1212220-0"])
    func feed(key: String) async throws {
        let api = try await node(with: key)
        var cursor = RouteCursor()
        let routes = api.core.registry.routes
        while let page = try? await routes.page(
            after: cursor,
            timeout: .zero,
            caller: api.core.telnyxCaller
        ) {
            try #require(page.hasMore, "The snapshot was completed.")
            cursor = try #require(RouteCursor(page.cursor))
        }
        try await expectStopped(api, firstAsking: "/v1/routes/feed")
    }

    @Test("A node that starts on such a carrier serves no routes")
    func start() async throws {
        let registry = try await node(with: "o9104").core.anotherNode()
        await registry.start()
        #expect(registry.routes.problem?.contains("newer release") == true)
    }

    @Test("Other unreadable records don't stop routes")
    func otherKinds() async throws {
        let api = try await node(with: "kabcd1234")
        #expect(try await api.ask(.get, Self.route).status == 200)
        #expect(try await api.ask(.get, "/readyz").status == 200)
    }
}
